#include "traces/compose/checks/double_payments.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "system/text/text.h"

namespace compose {
namespace {

using calls::kNone;

// By kind and amount, and then by what they are for.
using MovementCounts = std::map<std::string, std::map<std::string, std::size_t>>;

std::string kind_and_amount(const Movement& it) {
  return fmt::format("{} {} {}", it.is_refund ? "refund" : "charge", it.amount, it.currency);
}

std::string subject_of(const Movement& it) { return it.is_refund ? it.payment_intent : it.purpose; }

// A charge that is refunded in full has not been paid, but its refunds still count.
std::vector<Movement> lasting_movements(const BankRecords& records) {
  std::vector<Movement> all = records.movements();
  std::erase_if(
      all, [&](const Movement& it) { return !it.is_refund && records.refunded(it) >= it.amount; });
  return all;
}

MovementCounts count_movements(const std::vector<Movement>& movements) {
  MovementCounts counts;
  for (const Movement& it : movements) {
    ++counts[kind_and_amount(it)][subject_of(it)];
  }
  return counts;
}

std::size_t total_of(const MovementCounts& counts, const std::string& kind) {
  std::size_t total = 0;
  if (const auto found = counts.find(kind); found != counts.end()) {
    for (const auto& [subject, count] : found->second) {
      total += count;
    }
  }
  return total;
}

bool mentions(const calls::Call& call, const std::string& id) {
  return call.request.text.find(id) != std::string::npos ||
         call.request.body.find(id) != std::string::npos ||
         std::ranges::any_of(call.request.parameters, [&](const calls::Parameter& it) {
           return it.value && it.value->find(id) != std::string::npos;
         });
}

class Repetitions {
 public:
  struct Link {
    std::size_t request = kNone;  // that was repeated; kNone: a job has repeated its work
  };

  Repetitions(const std::vector<calls::Call>& calls, const Deliveries& deliveries)
      : calls_(calls), deliveries_(deliveries.all()) {}

  // The request that has made it. kNone: it is not known, as for a payment on the bank's page.
  std::size_t call_of(const Movement& it) const {
    std::size_t unanswered = kNone;
    for (const auto& [index, delivery] : deliveries_) {
      const calls::Call& call = calls_[index];
      if (call.callee != it.bank || call.request.writes.empty() ||
          call.request_transfer.sent_us > it.at_us ||
          call.request.idempotency_key != it.idempotency_key) {
        continue;
      }
      if (call.answer && call.answer_transfer.sent_us >= it.at_us &&
          call.answer->body.find(it.id) != std::string::npos) {
        return index;
      }
      unanswered = has_failed(call, delivery) ? index : unanswered;
    }
    return unanswered;
  }

  std::optional<Link> link_between(const Movement& first, const Movement& second) const {
    const std::size_t one = call_of(first);
    const std::size_t other = call_of(second);
    if (one == kNone || other == kNone || one == other) {
      return std::nullopt;
    }
    if (is_copy(one, other)) {
      return Link{.request = one};
    }
    const bool may_share_request = first.purpose == second.purpose || !is_request_a_guess(one);
    for (const std::size_t own : requests_above(one)) {
      for (const std::size_t later : requests_above(other)) {
        if (own == later
                ? may_share_request && is_unknown_until(std::min(one, other), std::max(one, other))
                : repeats(std::min(own, later), std::max(own, later))) {
          return Link{.request = own == later ? one : own};
        }
      }
    }
    const bool is_of_job = requests_above(other).empty() && first.purpose == second.purpose;
    return is_of_job && is_disturbed(one) && is_forgotten(first, one) ? std::optional(Link())
                                                                      : std::nullopt;
  }

 private:
  // The nearest comes first.
  std::vector<std::size_t> requests_above(std::size_t call) const {
    constexpr std::size_t kDeepest = 6;
    std::vector<std::size_t> found;
    std::size_t depth = 0;
    for (std::size_t at = calls_[call].parent; at != kNone && depth < kDeepest;
         at = calls_[at].parent, ++depth) {
      if (deliveries_.contains(at)) {
        found.push_back(at);
      }
    }
    return found;
  }

  // A server that gets several requests at once, as after a pause, may seem to make all its calls
  // for one of them.
  bool is_request_a_guess(std::size_t index) const {
    const calls::Call& call = calls_[index];
    const auto is_being_served = [&](const calls::Call& it) {
      return it.callee == call.caller && it.answer &&
             it.answer_transfer.sent_us > call.request_transfer.sent_us;
    };
    return std::ranges::count_if(std::span(calls_).first(index), is_being_served) > 1;
  }

  bool is_copy(std::size_t a, std::size_t b) const {
    return deliveries_.at(a).original == b || deliveries_.at(b).original == a;
  }

  bool is_unknown_until(std::size_t call, std::size_t later) const {
    const Delivery& delivery = deliveries_.at(call);
    return has_failed(calls_[call], delivery) ||
           delivery.ended_us > calls_[later].request_transfer.sent_us;
  }

  bool repeats(std::size_t first, std::size_t second) const {
    const calls::Request& a = calls_[first].request;
    const calls::Request& b = calls_[second].request;
    return is_copy(first, second) ||
           (a.text == b.text && a.body == b.body && calls_[first].caller == calls_[second].caller &&
            has_failed(calls_[first], deliveries_.at(first)) && are_of_one_session(first, second));
  }

  // The credentials that both have are equal, except for cookies that the server has renewed in
  // between: in an answer to a failed request or to a read. Any other request may be a login.
  bool are_of_one_session(std::size_t first, std::size_t second) const {
    const calls::Credentials& own = calls_[first].request.credentials;
    std::set<std::pair<std::string, std::uint64_t>> known(own.begin(), own.end());
    const auto agrees = [&](const calls::Call& call, bool needs_all) {
      return std::ranges::all_of(own, [&](const auto& it) {
        const auto sent = call.request.credentials.find(it.first);
        return sent == call.request.credentials.end() ? !needs_all : known.contains(*sent);
      });
    };
    for (auto it = deliveries_.find(first); it->first < second; ++it) {
      const calls::Call& call = calls_[it->first];
      if (call.answer && (call.request.only_reads() || has_failed(call, it->second)) &&
          agrees(call, true)) {
        known.insert(call.answer->new_cookies.begin(), call.answer->new_cookies.end());
      }
    }
    return agrees(calls_[second], false);
  }

  // Its answer is lost, or the next write of its caller is, or the caller has died before that.
  bool is_disturbed(std::size_t call) const {
    if (has_failed(calls_[call], deliveries_.at(call))) {
      return true;
    }
    const auto later = std::span(calls_).subspan(call + 1);
    const auto next = std::ranges::find_if(later, [&](const calls::Call& it) {
      return it.caller == calls_[call].caller && it.is_to_database() &&
             (!it.request.writes.empty() || it.request.operation == "connect");
    });
    return next != later.end() &&
           (next->committed_us == calls::kNever || next->request.operation == "connect");
  }

  bool is_forgotten(const Movement& it, std::size_t call) const {
    return std::ranges::none_of(std::span(calls_).subspan(call + 1), [&](const calls::Call& later) {
      const bool is_repeated = later.callee == it.bank && !it.idempotency_key.empty() &&
                               later.request.idempotency_key == it.idempotency_key;
      const bool is_stored = later.is_to_database() && !later.request.writes.empty() &&
                             later.committed_us != calls::kNever && mentions(later, it.id);
      return is_repeated || is_stored;
    });
  }

  const std::vector<calls::Call>& calls_;
  const std::map<std::size_t, Delivery>& deliveries_;
};

// Nothing says for whom a job pays. So if any movement of the other run is missing, the second one
// may be that of a client who has taken its place. Both arguments are results of counts_of().
bool is_surplus(const Movement& second, bool is_of_job, const faults::Json& own_counts,
                const faults::Json& other_counts) {
  const MovementCounts own = own_counts.at(0);
  const MovementCounts without_faults = other_counts.at(0);
  const std::string kind = kind_and_amount(second);
  const MovementCounts own_gross = own_counts.at(1);
  const MovementCounts other_gross = other_counts.at(1);
  const bool has_more = total_of(own, kind) > total_of(without_faults, kind) &&
                        total_of(own_gross, kind) > total_of(other_gross, kind);
  if (is_of_job) {
    return has_more && std::ranges::all_of(other_gross, [&](const auto& it) {
             return total_of(own_gross, it.first) >= total_of(other_gross, it.first);
           });
  }
  std::size_t most_alike = 1;
  if (const auto found = without_faults.find(kind); found != without_faults.end()) {
    for (const auto& [subject, count] : found->second) {
      most_alike = std::max(most_alike, count);
    }
  }
  return has_more || own.at(kind).at(subject_of(second)) > most_alike;
}

std::string mention_of_movement(const Movement& it) {
  return it.id +
         (it.idempotency_key.empty() ? " without a key" : " under the key " + it.idempotency_key);
}

}  // namespace

faults::Json counts_of(const BankRecords& records) {
  return faults::Json::array(
      {count_movements(lasting_movements(records)), count_movements(records.movements())});
}

std::optional<DoublePayment> find_double_payment(
    const BankRecords& records, const std::vector<calls::Call>& calls, const Deliveries& deliveries,
    const std::function<std::optional<faults::Json>()>& counts_without_faults) {
  constexpr std::size_t kMostEarlier = 20;  // equal movements with which one is compared
  const std::vector<Movement> all = lasting_movements(records);
  const Repetitions repetitions(calls, deliveries);
  std::optional<faults::Json> without_faults;
  std::map<std::string, std::vector<const Movement*>> earlier;
  for (const Movement& second : all) {
    std::vector<const Movement*>& equal =
        earlier[kind_and_amount(second) + (second.is_refund ? second.payment_intent : "")];
    for (const Movement* const first :
         std::span(equal).last(std::min(equal.size(), kMostEarlier))) {
      const std::optional<Repetitions::Link> link = repetitions.link_between(*first, second);
      if (!link) {
        continue;
      }
      without_faults = without_faults ? without_faults : counts_without_faults();
      if (!without_faults) {
        return std::nullopt;
      }
      if (is_surplus(second, link->request == kNone, counts_of(records), *without_faults)) {
        const char* const verb = second.is_refund ? "Refunded" : "Paid";
        return DoublePayment{
            .what = fmt::format(
                "{} twice: {} {}: {}, and {}. The second one comes from a repeated {}, and "
                "the run without faults lacks it. Send the same Idempotency-Key with every try.",
                verb, amount_words(second.amount), second.currency, mention_of_movement(*first),
                mention_of_movement(second),
                link->request == kNone ? "job" : calls[link->request].request.operation),
            .signature = fmt::format("{} twice after a fault", verb),
            .payer = calls[repetitions.call_of(second)].caller};
      }
    }
    equal.push_back(&second);
  }
  return std::nullopt;
}

}  // namespace compose
