#include "system/lottery/protocol/entry_codec.h"

#include <boost/mp11.hpp>
#include <utility>

#include "system/rpc/sized.h"

namespace lottery {
namespace {

constexpr std::size_t kUsualCommand_bytes = 64;

}  // namespace

std::uint8_t format_of(std::span<const Command> commands) {
  std::uint8_t latest = kFirstFormat;
  for (const Command& command : commands) {
    latest = std::max(latest, kCommandFormats.at(command.index()));
  }
  if (latest > kFirstFormat) {
    return latest;
  }
  const bool is_later = std::ranges::any_of(commands, [](const Command& command) {
    return std::visit([](const auto& value) { return rpc::needs_sizes(value); }, command);
  });
  return is_later ? kSizedFormat : kFirstFormat;
}

void write_command(rpc::Writer& writer, const Command& command, std::uint8_t format) {
  writer.byte(static_cast<std::uint8_t>(command.index()));
  std::visit(
      [&](const auto& value) {
        format == kFirstFormat ? rpc::pack_into(writer, value) : rpc::pack_sized(writer, value);
      },
      command);
}

Command read_command(rpc::Reader& reader, std::uint8_t format) {
  const std::size_t kind = reader.byte("command.type");
  if (kind >= std::variant_size_v<CommandVariant>) {
    rpc::Reader::fail("command.type", "unknown command");
  }
  return boost::mp11::mp_with_index<std::variant_size_v<CommandVariant>>(kind, [&](auto index) {
    std::variant_alternative_t<index, CommandVariant> value;
    format == kFirstFormat ? rpc::unpack_from(reader, value, "command")
                           : rpc::unpack_sized(reader, value, "command");
    return Command(std::move(value));
  });
}

std::string encode_entry(const Entry& entry) {
  rpc::Writer writer;
  writer.reserve(kUsualCommand_bytes * (1 + entry.commands.size()));
  const std::uint8_t format = format_of(entry.commands);
  writer.byte(format);
  writer.integer(rpc::zigzag(entry.index));
  writer.integer(rpc::zigzag(entry.now_us));
  writer.integer(entry.commands.size());
  for (const Command& command : entry.commands) {
    write_command(writer, command, format);
  }
  return writer.take();
}

Entry decode_entry(std::string_view bytes) {
  rpc::Reader reader(bytes);
  const std::uint8_t format = reader.byte("entry.version");
  if (format < kFirstFormat || format > kLatestFormat) {
    rpc::Reader::fail("entry.version", "another one");
  }
  Entry entry;
  rpc::unpack_from(reader, entry.index, "entry.index");
  rpc::unpack_from(reader, entry.now_us, "entry.now_us");
  const std::size_t count = reader.count("entry.commands");
  entry.commands.reserve(count);
  for (std::size_t i = 0; i < count; ++i) {
    entry.commands.push_back(read_command(reader, format));
  }
  reader.finish();
  return entry;
}

rpc::Json command_to_json(const Command& command) {
  return std::visit(
      [](const auto& value) {
        rpc::Json json = rpc::Json::object();
        json["type"] = std::decay_t<decltype(value)>::kType;
        json.update(rpc::to_json(value));
        return json;
      },
      command);
}

std::string entry_text(std::string_view bytes) {
  if (bytes.empty()) {  // an entry of Raft's own
    return R"({"commands":[]})";
  }
  rpc::Json json = rpc::Json::object();
  try {
    const Entry entry = decode_entry(bytes);
    json["index"] = entry.index;
    json["now_us"] = entry.now_us;
    json["commands"] = rpc::Json::array();
    for (const Command& command : entry.commands) {
      json["commands"].push_back(command_to_json(command));
    }
  } catch (const rpc::CodecError& error) {
    json["no entry"] = error.what();
  }
  return json.dump(-1, ' ', false, rpc::Json::error_handler_t::replace);
}

}  // namespace lottery
