#include "traces/lottery/aim/call_watch.h"

#include <algorithm>
#include <set>

#include "simnet/digest.h"
#include "system/lottery/protocol/payment_messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/text/text.h"
#include "traces/lottery/witness/rpc_decoder.h"

namespace cli {
namespace {

// Leaves out numbers and ids: words with a digit, or with a short prefix as in "pi_abc".
void add_plain_words(std::string_view text, std::set<std::string_view>& words) {
  constexpr std::size_t kLongestPrefix = 4;
  const auto is_in_word = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
  };
  while (!text.empty()) {
    const std::string_view word(text.begin(), std::ranges::find_if_not(text, is_in_word));
    if (word.find_first_of("0123456789") == std::string_view::npos &&
        word.find('_') > kLongestPrefix) {
      words.insert(word);
    }
    text.remove_prefix(std::max<std::size_t>(word.size(), 1));
  }
}

// Polls get a 200 whether or not there is news. Their words tell a list with a refund from an
// empty one, and an intent that has succeeded from one that is processing.
std::string kind_of_answer(const calls::Answer& answer) {
  std::set<std::string_view> words;
  add_plain_words(answer.body, words);
  for (const calls::Row& row : answer.rows) {
    for (const calls::Value& value : row) {
      add_plain_words(value ? std::string_view(*value) : "", words);
    }
  }
  std::uint64_t hash = 0;
  for (const std::string_view word : words) {
    hash += simnet::hash_bytes(word);
  }
  return fmt::format(" {:x}", static_cast<std::uint32_t>(hash));
}

}  // namespace

CallWatch::CallWatch(properties::Universe& universe, const properties::Scenario& scenario)
    : world_(universe.world()),
      watch_(universe.world(), redactor_,
             {.calls = {.own_protocols = witness::rpc_decoder,
                        .ports = {lottery::kHttpPort, lottery::kDeskPort, lottery::kLedgerPort}},
              .kind_of = kind_of_answer}),
      syncs_(universe.world(), universe.nemesis(), watch_) {
  watch_.report_to(universe.nemesis(), [] { return false; });
  for (const lottery::Role role :
       {lottery::Role::ledger, lottery::Role::bank, lottery::Role::payments}) {
    for (const std::string& machine : scenario.servers(role)) {
      syncs_.watch(machine);
    }
  }
}

void CallWatch::observe(std::function<void(const faults::PassingCall&)> observer) {
  watch_.also_tell([this, observer = std::move(observer)](const calls::Live::Passing& passing) {
    const calls::Call& call = watch_.live().calls()[passing.index];
    observer(
        {.id = passing.index,
         .moment = passing.is_answer ? faults::CallMoment::answer : faults::CallMoment::request,
         .caller = world_.host(call.caller).name(),
         .callee = world_.host(call.callee).name(),
         .operation = watch_.operation_of(passing.index),
         .serving = {}});
  });
}

aim::Seen CallWatch::seen(const aim::Targets& targets, simnet::Time until) const {
  aim::Seen seen = watch_.seen(targets, until);
  syncs_.add_sites(targets, until, seen.sites);
  return seen;
}

}  // namespace cli
