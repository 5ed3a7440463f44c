#include "system/lottery/ledger/bank_witness.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kWitnessTimeout = std::chrono::seconds(3);

std::uint64_t entry_named_by(std::string_view id) {
  std::uint64_t entry = 0;
  id.remove_prefix(id.empty() ? 0 : 1);
  std::from_chars(id.begin(), id.end(), entry);
  return entry;
}

}  // namespace

BankWitness::BankWitness(env::Env& env, const env::Endpoint& bank, std::int64_t settled)
    : env_(env), bank_(env, traffic::equals({bank})), last_row_(settled) {}

env::awaitable<std::optional<std::uint64_t>> BankWitness::last_entry() {
  for (;;) {
    rpc::HttpRequest request{"GET", "/v1/settlement?after=" + std::to_string(last_row_)};
    const traffic::HttpCaller::Outcome answer =
        co_await bank_.ask(0, std::move(request), env_.now() + kWitnessTimeout);
    if (!answer.response || answer.response->status != 200) {
      co_return std::nullopt;
    }
    const auto file = rpc::try_decode_known<SettlementFile>(answer.response->body);
    if (!file) {
      co_return std::nullopt;
    }
    if (file->rows.empty()) {
      co_return last_entry_;
    }
    for (const SettlementRow& row : file->rows) {
      last_entry_ = std::max(last_entry_, entry_named_by(row.reference));
      last_row_ = row.sequence;
    }
  }
}

}  // namespace lottery
