#include "system/lottery/protocol/ledger_call.h"

#include "system/lottery/protocol/entry_codec.h"
#include "system/rpc/sized.h"

namespace lottery {
namespace {

constexpr std::uint8_t kPropose = 1;
constexpr std::uint8_t kQuery = 2;
constexpr std::uint8_t kMemberChange = 3;
constexpr std::uint8_t kSized = 0x80;  // added to those: what follows is as in system/rpc/sized.h

template <class Call>
std::string encode_as(std::uint8_t kind, const Call& call) {
  rpc::Writer writer;
  const bool sized = rpc::needs_sizes(call);
  writer.byte(sized ? kind | kSized : kind);
  sized ? rpc::pack_sized(writer, call) : rpc::pack_into(writer, call);
  return writer.take();
}

template <class Call>
void read_call(rpc::Reader& reader, bool sized, Call& call, const char* what) {
  sized ? rpc::unpack_sized(reader, call, what) : rpc::unpack_from(reader, call, what);
}

}  // namespace

bool can_wait(const Command& command) {
  return is_one_of<SessionPut, RecordSettlement, ExpireHolds, AckOutbox, RenewLock, PutPlan,
                   CompleteJob, RecordMovement>(command);
}

bool relies_on(const Command& next, const Command& first) {
  const auto* const row = std::get_if<RecordSettlement>(&next);
  const auto* const before = std::get_if<RecordSettlement>(&first);
  return (row != nullptr && before != nullptr && before->sequence < row->sequence) ||
         (is_one_of<EndPayments>(next) && is_one_of<TakeBreak, MarkAccount>(first));
}

std::string encode_call(const Proposals& commands) {
  rpc::Writer writer;
  const std::uint8_t format = format_of(commands);
  writer.byte(format == kFirstFormat ? kPropose : kPropose | kSized);
  writer.integer(commands.size());
  for (const Command& command : commands) {
    write_command(writer, command, format);
  }
  return writer.take();
}

std::string encode_call(const LedgerQuery& query) { return encode_as(kQuery, query); }
std::string encode_call(const MemberChange& change) { return encode_as(kMemberChange, change); }

LedgerCall decode_call(std::string_view bytes) {
  rpc::Reader reader(bytes);
  LedgerCall call;
  const std::uint8_t kind = reader.byte("call.kind");
  const bool sized = (kind & kSized) != 0;
  switch (kind & ~kSized) {
    case kPropose:
      for (std::size_t left = reader.count("call.commands"); left != 0; --left) {
        std::get<Proposals>(call).push_back(
            read_command(reader, sized ? kSizedFormat : kFirstFormat));
      }
      break;
    case kQuery:
      read_call(reader, sized, call.emplace<LedgerQuery>(), "query");
      break;
    case kMemberChange:
      read_call(reader, sized, call.emplace<MemberChange>(), "change");
      break;
    default:
      rpc::Reader::fail("call.kind", "unknown");
  }
  reader.finish();
  return call;
}

}  // namespace lottery
