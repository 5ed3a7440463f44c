#include "traces/explain/run.h"

#include <algorithm>
#include <array>
#include <optional>
#include <tuple>

namespace run_diff {
namespace {

using story::CallRow;
using story::kNever;
using story::kNobody;
using story::Time_us;

// A call that a host has received, and has not answered yet, or only a moment ago.
struct Served {
  std::size_t call = 0;
  Ids ids;  // the rare ones of its group so far
  std::size_t latest_child = kNobody;
  std::set<std::string> data = {};  // the tables and keys of its calls so far
};

class ParentFinder {
 public:
  explicit ParentFinder(const Run& run) : run_(run), served_(run.story.hosts.size()) {}

  // REQUIRES: it is called for each call in their order.
  std::size_t parent_of(std::size_t index) {
    const CallRow& call = run_.calls[index];
    std::vector<Served>& served = served_[call.caller];
    std::erase_if(served,
                  [&](const Served& it) { return is_over(it, call.sent_us - kAfterAnswer_us); });
    Served* const parent = choose(served, index);
    Ids ids = rare_ids_of(index);
    if (parent != nullptr) {
      parent->latest_child = index;
      if (call.is_to_database()) {
        parent->data.insert(call.data.begin(), call.data.end());
      }
      parent->ids.insert(ids.begin(), ids.end());
      ids = parent->ids;
    }
    const std::size_t found = parents_.emplace_back(parent == nullptr ? kNobody : parent->call);
    latest_on_[call.connection] = index;
    const bool may_have_children = call.is_http() || call.protocol == calls::Protocol::unknown;
    if (may_have_children && call.arrived_us != kNever) {
      served_[call.callee].push_back({.call = index, .ids = std::move(ids)});
    }
    return found;
  }

 private:
  static constexpr Time_us kForgotten_us = 60'000'000;
  static constexpr Time_us kSilent_us = 3'000'000;
  static constexpr Time_us kAfterAnswer_us = 250'000;

  Ids rare_ids_of(std::size_t call) const {
    Ids ids = run_.ids.is_list(call) ? Ids() : run_.ids.of(call);
    std::erase_if(ids, [this](const std::string& id) { return !run_.ids.is_rare(id); });
    return ids;
  }

  bool is_waiting(const Served& it, Time_us now_us) const {
    if (it.latest_child == kNobody) {
      return false;
    }
    const CallRow& child = run_.calls[it.latest_child];
    return child.awaits_answer && child.returned_us > now_us;
  }

  Time_us latest_input_us(const Served& it) const {
    if (it.latest_child == kNobody) {
      return run_.calls[it.call].arrived_us;
    }
    const CallRow& child = run_.calls[it.latest_child];
    return std::max(child.sent_us, child.returned_us);
  }

  bool is_over(const Served& it, Time_us now_us) const {
    const Time_us answered_us = run_.calls[it.call].answered_us;
    return answered_us == kNever ? latest_input_us(it) + kForgotten_us < now_us
                                 : answered_us < now_us;
  }

  // After its answer, a request only gets a write to what it has used, with the transaction of
  // that.
  bool may_follow_answer(const Served& it, std::size_t index) const {
    const CallRow& first = run_.calls[index];
    for (std::size_t i = index;
         i < run_.calls.size() && run_.calls[i].sent_us <= first.sent_us + kAfterAnswer_us; ++i) {
      const CallRow& call = run_.calls[i];
      const bool is_own =
          i == index || (first.transaction != 0 && call.transaction == first.transaction);
      if (is_own && call.is_to_database() && call.access == CallRow::Access::write &&
          has_changed_rows(call) &&
          std::ranges::find_first_of(call.data, it.data) != call.data.end()) {
        return true;
      }
    }
    return false;
  }

  // As an event of a payment provider does, which is no part of the payment's request.
  bool calls_back(const CallRow& call, std::size_t served) const {
    for (; served != kNobody; served = parents_[served]) {
      if (run_.service(run_.calls[served].caller) == run_.service(call.callee)) {
        return true;
      }
    }
    return false;
  }

  // The words that the transaction of this call sends. A connection is opened for its next one.
  std::set<std::string> words_sent_with(std::size_t index) const {
    std::set<std::string> words;
    const CallRow& first = run_.calls[index];
    std::optional<std::uint64_t> transaction;
    for (std::size_t i = index; first.is_to_database() && i < run_.calls.size() &&
                                run_.calls[i].sent_us <= first.sent_us + kSilent_us;
         ++i) {
      const CallRow& call = run_.calls[i];
      if (call.connection != first.connection || call.operation == "connect") {
        continue;
      }
      if (call.transaction != transaction.value_or(call.transaction)) {
        break;
      }
      transaction = call.transaction;
      for (const story::NamedValue& it : call.request_values) {
        if (it.second.find_first_not_of("0123456789.-") != std::string::npos) {
          words.insert(it.second);
        }
      }
    }
    return words;
  }

  // Requests of one kind that arrive together are told apart only by their values, such as a name.
  Served* most_alike(const std::vector<Served*>& equals, Served* chosen, std::size_t index) const {
    const std::set<std::string> words = equals.size() > 1 ? words_sent_with(index) : Ids();
    const auto shared_with = [&](const Served* it) {
      return std::ranges::count_if(
          run_.calls[it->call].request_values,
          [&](const story::NamedValue& field) { return words.contains(field.second); });
    };
    for (Served* const other : equals) {
      if (run_.calls[other->call].operation == run_.calls[chosen->call].operation &&
          shared_with(other) > shared_with(chosen)) {
        chosen = other;
      }
    }
    return chosen;
  }

  Served* choose(std::vector<Served>& served, std::size_t index) {
    const CallRow& call = run_.calls[index];
    const auto latest = latest_on_.find(call.connection);
    const std::size_t before = latest == latest_on_.end() ? kNobody : latest->second;
    if (before != kNobody && call.transaction != 0 &&
        run_.calls[before].transaction == call.transaction) {
      const auto same = std::ranges::find(served, parents_[before], &Served::call);
      return same == served.end() ? nullptr : &*same;
    }
    Served* best = nullptr;
    std::map<std::tuple<bool, bool, bool>, std::vector<Served*>> by_evidence;
    std::optional<std::tuple<bool, bool, bool, bool, Time_us>> best_rank;
    for (Served& it : served) {
      const bool shares_ids = have_one_in_common(run_.ids.in_request(index), it.ids);
      const bool waits = is_waiting(it, call.sent_us);
      const bool is_silent = latest_input_us(it) + kSilent_us < call.sent_us &&
                             run_.calls[it.call].answered_us == kNever;
      const bool is_answered = is_over(it, call.sent_us);
      if (is_answered && !may_follow_answer(it, index)) {
        continue;
      }
      if (run_.calls[it.call].arrived_us > call.sent_us || ((waits || is_silent) && !shares_ids) ||
          calls_back(call, it.call)) {
        continue;
      }
      const std::tuple rank(!waits, !is_answered, shares_ids,
                            before != kNobody && it.latest_child == before,
                            is_answered ? -latest_input_us(it) : latest_input_us(it));
      by_evidence[{!waits, !is_answered, shares_ids}].push_back(&it);
      if (rank > best_rank) {
        best = &it;
        best_rank = rank;
      }
    }
    return best == nullptr ? nullptr : most_alike(by_evidence.rbegin()->second, best, index);
  }

  const Run& run_;
  std::vector<std::vector<Served>> served_;  // by host
  std::vector<std::size_t> parents_;
  std::map<std::uint64_t, std::size_t> latest_on_;  // the call, by connection
};

}  // namespace

Run::Run(const story::Story& told, const Calls& rows) : story(told), calls(rows), ids(rows) {
  for (const story::Host& host : story.hosts) {
    services_.push_back(traces::service_of(host.name));
  }
  find_groups();
  find_routines();
}

Time_us Run::time_of(std::size_t call) const {
  constexpr Time_us kWaits_us = 150'000;  // for a lock, or for a job in a queue
  const CallRow& it = calls[call];
  if (it.arrived_us == kNever) {
    return it.sent_us;
  }
  return it.is_to_database() && it.answered_us > it.arrived_us + kWaits_us ? it.answered_us
                                                                           : it.arrived_us;
}

// The hosts of a system with a protocol of its own may serve many requests with one call.
void Run::find_groups() {
  const bool has_parents = std::ranges::count(calls, calls::Protocol::rpc, &CallRow::protocol) == 0;
  ParentFinder finder(*this);
  std::map<std::uint64_t, std::size_t> first_of_transaction;
  is_request_.resize(calls.size());
  for (std::size_t i = 0; i < calls.size(); ++i) {
    const std::size_t parent = has_parents ? finder.parent_of(i) : kNobody;
    if (parent != kNobody) {
      groups_.push_back(groups_[parent]);
      is_request_[groups_.back()] = true;
    } else if (calls[i].transaction != 0) {
      groups_.push_back(first_of_transaction.try_emplace(calls[i].transaction, i).first->second);
    } else {
      groups_.push_back(i);
    }
  }
}

void Run::find_routines() {
  std::map<std::string, std::set<std::size_t>> requests_with;  // by operation
  std::map<std::string, bool> writes;
  std::array<std::set<std::size_t>, 2> requests;  // all, and those that write
  for (std::size_t i = 0; i < calls.size(); ++i) {
    if (groups_[i] != i && is_request_[groups_[i]] && calls[i].is_to_database()) {
      requests_with[calls[i].operation].insert(groups_[i]);
      const bool is_write = writes[calls[i].operation] = calls[i].access == CallRow::Access::write;
      requests[0].insert(groups_[i]);
      requests.at(is_write ? 1 : 0).insert(groups_[i]);
    }
  }
  for (const auto& [operation, own] : requests_with) {
    constexpr std::size_t kFewKinds = 2;
    std::set<std::string> kinds;
    for (const std::size_t request : own) {
      kinds.insert(calls[request].operation);
    }
    if (kinds.size() > kFewKinds &&
        10 * own.size() >= 9 * requests.at(writes[operation] ? 1 : 0).size()) {
      routines_.insert(operation);
    }
  }
}

bool may_share_data(const CallRow& a, const CallRow& b) {
  return a.callee == b.callee && (a.is_script() || b.is_script() ||
                                  std::ranges::find_first_of(a.data, b.data) != a.data.end());
}

bool has_changed_rows(const CallRow& call) { return !call.has_failed && !call.has_changed_no_row; }

}  // namespace run_diff
