// The bytes of a log entry: its format, index, now_us, and the commands, each after its index in
// the variant. New commands are added at the end of the variant, so an older program refuses them
// instead of misreading them. docs/lottery/formats.md says what may change how.
#pragma once

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <string_view>

#include "system/lottery/protocol/messages.h"
#include "system/rpc/binary.h"

namespace lottery {

// Of entries and calls. Each is written in the oldest format that can hold it.
inline constexpr std::uint8_t kFirstFormat = 1;  // system/rpc/binary.h
inline constexpr std::uint8_t kSizedFormat = 2;  // system/rpc/sized.h; BeaconRound::chain
inline constexpr std::uint8_t kProviderFormat = 3;  // the same bytes; payment_messages.h
inline constexpr std::uint8_t kConductFormat = 4;   // the same bytes; conduct_messages.h
inline constexpr std::uint8_t kCorrectionFormat = 5;  // the same bytes; correction_messages.h

template <class Kind>
inline constexpr std::uint8_t kFormatOf = kFirstFormat;
template <class Kind>
  requires requires { Kind::kFormat; }
inline constexpr std::uint8_t kFormatOf<Kind> = Kind::kFormat;

// By the index of the command.
inline constexpr auto kCommandFormats = []<class... Kinds>(const std::variant<Kinds...>* /*all*/) {
  return std::array{kFormatOf<Kinds>...};
}(static_cast<const CommandVariant*>(nullptr));
static_assert(std::ranges::is_sorted(kCommandFormats),
              "a new command needs a kFormat, and goes to the end of CommandVariant");
inline constexpr std::uint8_t kLatestFormat = kCommandFormats.back();

// What a ledger must know to apply the commands.
std::uint8_t format_of(std::span<const Command> commands);

void write_command(rpc::Writer& writer, const Command& command, std::uint8_t format);
// Errors of all that read: rpc::CodecError, which names the member.
Command read_command(rpc::Reader& reader, std::uint8_t format);

std::string encode_entry(const Entry& entry);
Entry decode_entry(std::string_view bytes);

// JSON for people: {"type":..,..}, and {"index":..,"now_us":..,"commands":[..]} or the error when
// the bytes are no entry.
rpc::Json command_to_json(const Command& command);
std::string entry_text(std::string_view bytes);

}  // namespace lottery
