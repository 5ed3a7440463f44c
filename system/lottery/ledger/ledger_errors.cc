#include "system/lottery/ledger/ledger_errors.h"

#include <algorithm>
#include <array>
#include <boost/asio/error.hpp>

#include "system/lottery/protocol/reasons.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

struct LedgerReason {
  std::string_view word;
  std::string_view detail;
};

constexpr std::array kLedgerReasons{
    LedgerReason{kNotUpgraded,
                 "This works only when every ledger runs and has been upgraded. Please try again "
                 "then."},
    LedgerReason{
        kBooksFull,
        "The ledger moves no more money, because the totals of its accounts are too large."}};

// The value of an error is its place in kLedgerReasons, counted from 1.
const LedgerReason& ledger_reason(int value) {
  return kLedgerReasons.at(static_cast<std::size_t>(value) - 1);
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): as that of its base
class LedgerCategory final : public boost::system::error_category {
 public:
  using error_category::message;
  const char* name() const noexcept override { return "ledger"; }
  std::string message(int value) const override { return std::string(ledger_reason(value).detail); }
};

const LedgerCategory& ledger_category() {
  static const LedgerCategory category;
  return category;
}

}  // namespace

env::error_code ledger_error_in(const std::string& body) {
  const std::string word = rpc::try_decode_known<ErrorView>(body).value_or(ErrorView()).error;
  const auto* const reason = std::ranges::find(kLedgerReasons, word, &LedgerReason::word);
  if (reason == kLedgerReasons.end()) {
    return env::asio::error::try_again;
  }
  return {static_cast<int>(reason - kLedgerReasons.begin()) + 1, ledger_category()};
}

ErrorView unavailable_view(const env::error_code& error, std::string_view otherwise) {
  const bool has_reason = error.category() == ledger_category();
  return {"unavailable", has_reason ? error.message() : std::string(otherwise)};
}

rpc::HttpResponse unavailable_response(const env::error_code& error, std::string_view otherwise) {
  rpc::HttpResponse response =
      rpc::json_response(503, rpc::encode(unavailable_view(error, otherwise)));
  if (error.category() == ledger_category()) {
    response.headers.emplace(kReasonHeader, ledger_reason(error.value()).word);
  }
  return response;
}

}  // namespace lottery
