#include "properties/engine/search/aimed/call_names.h"

#include <utility>

#include "simnet/calls/bytes.h"
#include "simnet/digest.h"

namespace aim {

const CallNames::Name& CallNames::of(std::size_t call) {
  while (names_.size() <= call) {
    const calls::Call& next = calls_[names_.size()];
    const bool is_http = next.protocol == calls::Protocol::http;
    own_numbers_.push_back(is_http ? number_of_request(next.request) : 0);
    const bool serves = next.parent != calls::kNone && !providers_.contains(next.caller);
    Name name{.request = serves ? own_numbers_[next.parent] : own_numbers_.back()};
    if (is_at_sql_server(next)) {
      name.writes = tables_committed_by(names_.size());
    }
    names_.push_back(std::move(name));
  }
  return names_[call];
}

// A proxy changes none of these, so both hops have the same number.
std::int64_t CallNames::number_of_request(const calls::Request& request) {
  std::string content = request.text + '\n' + request.idempotency_key + '\n' + request.body;
  for (const auto& [name, hash] : request.credentials) {
    content += '\n' + std::to_string(hash);
  }
  std::map<std::uint64_t, std::int64_t>& known = numbers_[request.operation];
  const auto next = static_cast<std::int64_t>(known.size()) + 1;
  return known.try_emplace(simnet::hash_bytes(content), next).first->second;
}

std::vector<std::string> CallNames::tables_committed_by(std::size_t call) {
  const calls::Request& request = calls_[call].request;
  std::vector<std::size_t>& open = open_writes_[calls_[call].connection];
  if (!open.empty() && calls_[open.back()].committed_us != calls::kNever) {
    open.clear();
  }
  if (!request.writes.empty()) {
    open.push_back(call);
    return {};
  }
  const std::string operation = calls::upper_case(request.operation);
  if (operation == "ROLLBACK") {
    open.clear();
  }
  if (operation != "END" && !operation.starts_with("COMMIT")) {
    return {};
  }
  std::set<std::string> tables;
  for (const std::size_t index : std::exchange(open, {})) {
    const calls::Call& write = calls_[index];
    if (!write.answer || (!write.answer->has_failed && write.answer->changed_rows != 0)) {
      tables.insert(write.request.writes.begin(), write.request.writes.end());
    }
  }
  return {tables.begin(), tables.end()};
}

}  // namespace aim
