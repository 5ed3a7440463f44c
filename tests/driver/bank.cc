// The troubles of the bank, as settings of a plan, and its journal.
#include <algorithm>
#include <array>

#include "system/bank/troubles.h"
#include "tests/driver/lottery.h"
#include "tests/driver/session.h"

namespace driver {
namespace {

struct Setting {
  Trouble trouble;
  std::string_view name;  // begins with the name of the host that has it
  std::int64_t value = 1'000'000;
};

constexpr auto kSingleTroubles = std::to_array<Setting>({
    {.trouble = Trouble::late_news, .name = "bank.settlement_lag_ms", .value = 30'000},
    {.trouble = Trouble::late_news, .name = bank::kListLag, .value = 30'000},
    {.trouble = Trouble::late_news, .name = bank::kEventLost.setting},
    {.trouble = Trouble::no_responses, .name = "bank.mute_ppm"},
    {.trouble = Trouble::no_responses, .name = bank::kMute.setting},
    {.trouble = Trouble::errors, .name = "bank.fail_after_ppm"},
    {.trouble = Trouble::errors, .name = bank::kErrorAfter.setting},
    {.trouble = Trouble::slow, .name = "bank.latency_ms", .value = 7000},
    {.trouble = Trouble::slow, .name = bank::kSlow.setting},
    {.trouble = Trouble::overloaded, .name = "bank.refuse_ppm", .value = 700'000},
    {.trouble = Trouble::overloaded, .name = bank::kBusy.setting, .value = 700'000},
    {.trouble = Trouble::forgotten_keys, .name = "bank.forget_ppm"},
    {.trouble = Trouble::failing_refunds, .name = bank::kRefundFails.setting},
    {.trouble = Trouble::disputes, .name = bank::kDispute.setting},
    {.trouble = Trouble::processing, .name = bank::kDebit.setting},
    {.trouble = Trouble::no_funds, .name = bank::kBalanceLow.setting},
});

std::vector<Setting> all_settings() {
  constexpr std::int64_t kOneInFive_ppm = 200'000;
  std::vector<Setting> all(kSingleTroubles.begin(), kSingleTroubles.end());
  std::vector<std::string_view> chances{"bank.mute_ppm", "bank.fail_after_ppm", "bank.refuse_ppm",
                                        "bank.forget_ppm"};
  std::ranges::transform(bank::kTroubles, std::back_inserter(chances), &bank::Trouble::setting);
  for (const std::string_view name : chances) {
    all.push_back({.trouble = Trouble::erratic, .name = name, .value = kOneInFive_ppm});
  }
  return all;
}

}  // namespace

std::vector<Trouble> Bank::troubles() const {
  std::vector<Trouble> own;
  for (const Setting& setting : all_settings()) {
    if (setting.name.starts_with(name) && std::ranges::count(own, setting.trouble) == 0) {
      own.push_back(setting.trouble);
    }
  }
  return own;
}

void Bank::misbehave(Trouble trouble, Duration duration) {
  session_->transcribe(code + ".misbehave", trouble, duration);
  if (std::ranges::count(troubles(), trouble) == 0) {
    ADD_FAILURE() << code_of(trouble)
                  << " needs .provider = " << code_of(!session_->options().provider);
  }
  for (const Setting& setting : all_settings()) {
    if (setting.trouble == trouble && setting.name.starts_with(name)) {
      faults::Fault fault = fault_at(faults::Kind::setting, {name}, duration);
      fault.name = setting.name;
      fault.value = setting.value;
      session_->add_fault(std::move(fault));
    }
  }
}

std::map<std::string, std::int64_t> Bank::charges_by_purchase() const {
  return session_->records().charges_by_purchase();
}

std::vector<std::int64_t> Bank::charges_of(const Buyer& buyer) const {
  return session_->records().amounts_of(buyer.name, "charge");
}

std::vector<std::int64_t> Bank::refunds_of(const Buyer& buyer) const {
  return session_->records().amounts_of(buyer.name, "refund");
}

std::vector<std::int64_t> Bank::payouts_of(const Buyer& buyer) const {
  return session_->records().amounts_of(buyer.name, "payout");
}

}  // namespace driver
