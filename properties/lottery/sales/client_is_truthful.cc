// S85: what the provider's client reports about a payment, or about the list of balance
// transactions, is true; and however often it is called, it moves a payment's money once.
//
// Oracle: the provider's journal. A call takes time, so what it denies is compared with the journal
// at its beginning, and what it asserts with the journal at its end. Blind: universes without the
// contract test (simulated/staff/provider_contract.h), standings that are no outcome, and lists
// once a fault has made them lag, because that also hides rows that were listed before.
#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/contract_events.h"
#include "system/lottery/protocol/events.h"

namespace properties {

class ClientIsTruthful final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (const auto* began = event.as<lottery::ContractCallBegan>()) {
      Payment& payment = payments_[began->reference];
      payment.rows_before_call = payment.rows.size();
    } else if (payments_.empty()) {
      return;
    } else if (const auto* ended = event.as<lottery::ContractCallEnded>()) {
      on_call(at, *ended, payments_[ended->reference]);
    } else if (const auto* moved = event.as<lottery::BankMoved>()) {
      on_moved(at, *moved);
    } else if (const auto* closed = event.as<lottery::BankDeclined>()) {
      closed_.insert(closed->reference);
    } else if (const auto* read = event.as<lottery::ContractListRead>();
               read != nullptr &&
               (evidence.outside == nullptr || !evidence.outside->lists_may_lag())) {
      for (const std::string& row : read->listed) {
        expect(std::ranges::count(read->found, row) != 0, at,
               "the client has read the provider's list {} to its end, and has missed {}",
               read->direction, row);
      }
    }
  }

 private:
  using Call = lottery::ContractCallEnded;
  using Row = lottery::BankMoved;
  using Rows = std::span<const Row>;

  struct Payment {
    std::vector<Row> rows;  // of the journal
    std::size_t rows_before_call = 0;
    std::pair<std::string, std::int64_t> owner;  // key and time under which its charge was made
    bool has_failed = false;                     // its charge or payout, as the client reported

    Rows earlier_rows() const { return Rows(rows).first(rows_before_call); }
  };

  static std::ptrdiff_t count(Rows rows, std::string_view kind) {
    return std::ranges::count(rows, kind, &Row::kind);
  }

  void on_moved(simnet::Time at, const Row& row) {
    const auto found = payments_.find(row.reference);
    if (found == payments_.end() ||  // a provider that restarts tells its latest rows again
        std::ranges::count(found->second.rows, row.movement, &Row::movement) != 0) {
      return;
    }
    Payment& payment = found->second;
    const bool is_repeated = std::ranges::any_of(payment.rows, [&](const Row& earlier) {
      return earlier.kind == row.kind && earlier.key == row.key;
    });
    if (!row.key.empty() && (row.kind == "refund" || row.kind == "payout")) {
      expect(!is_repeated, at, "the client has made {} twice", row.key);
    }
    expect(!payment.has_failed || (row.kind != "charge" && row.kind != "payout"), at,
           "the client has reported that {} has failed, and now its money moves", row.key);
    payment.rows.push_back(row);
  }

  void on_call(simnet::Time at, const Call& call, Payment& payment) {
    if (call.kind == "charge" && call.call == "make") {
      payment.owner = {call.key, call.since_us};  // it moves no money, and may be repeated
    } else if (call.call == "close_pages") {
      judge(at, call, call.standing != "failed" || closed_.contains(call.reference),
            "its page is open");
    } else if (call.kind == "charge" && payment.owner != std::pair(call.key, call.since_us)) {
      judge(at, call, call.standing == "unknown", "that object is of another payment");
    } else if (call.standing == "unknown") {
      judge(at, call, !call.is_answered, "the provider has answered");
    } else if (call.kind == "refund") {
      on_refund(at, call, payment);
    } else {
      const bool has_moved = count(payment.rows, call.kind) > count(payment.rows, "charge_failure");
      judge(at, call, call.standing != "succeeded" || has_moved, "no money has moved");
      judge(at, call, call.standing != "failed" || !has_moved, "its money has moved");
      judge(at, call, call.standing != "absent" || payment.earlier_rows().empty(), "it was made");
      const bool was_paid = has_moved && count(payment.earlier_rows(), "charge") > 0;
      judge(at, call, call.standing != "declined" || !call.has_seen_intent || !was_paid,
            "the provider has shown it as paid");
      payment.has_failed = payment.has_failed || call.standing == "failed";
    }
  }

  // A whole refund by hand stands for the lottery's own, unless it has failed.
  void on_refund(simnet::Time at, const Call& call, const Payment& payment) {
    const auto has_failed = [&](const std::string& refund) {
      return std::ranges::any_of(payment.rows, [&](const Row& row) {
        return row.kind == "refund_failure" && row.object == refund;
      });
    };
    const auto is_own = [&](const Row& row) { return row.kind == "refund" && row.key == call.key; };
    const auto is_whole = [&](const Row& row) {
      return row.kind == "refund" && row.amount == call.amount;
    };
    const Rows earlier = payment.earlier_rows();
    const bool had_own = std::ranges::any_of(earlier, is_own);
    const bool has_good = std::ranges::any_of(
        earlier, [&](const Row& row) { return is_whole(row) && !has_failed(row.object); });
    const auto told = std::ranges::find(payment.rows, call.object, &Row::object);
    if (!call.stored_object.empty()) {
      judge(at, call, call.object == call.stored_object, "another refund was asked for");
    } else if (call.standing == "failed") {
      judge(at, call, told != payment.rows.end() && is_own(*told) && has_failed(call.object),
            "no refund of the lottery has failed");
      judge(at, call, told == payment.rows.end() || is_whole(*told),
            "a part of the charge has reached the card");
      judge(at, call, !has_good, "another refund has brought the money back");
    } else if (call.standing == "succeeded" || call.standing == "processing") {
      judge(at, call, told != payment.rows.end() && (is_own(*told) || is_whole(*told)),
            "that is no refund of the whole charge");
    } else if (call.standing == "disputed" || call.call == "look") {
      judge(at, call, !had_own && !has_good, "a refund was made");
    } else if (call.is_answered && !call.is_refused) {
      judge(at, call, count(payment.rows, "dispute") > count(earlier, "dispute_reversal"),
            "nothing has kept the client from making it");
    }
  }

  void judge(simnet::Time at, const Call& call, bool is_true, std::string_view truth) {
    expect(is_true, at, "the client's {} reports {} as {}, and {}", call.call, call.key,
           call.standing, std::string(truth));
  }

  std::map<std::string, Payment> payments_;  // by reference
  std::set<std::string> closed_;             // references whose charge can no longer be paid
};

template Checker make_property<ClientIsTruthful>(const SharedEvidence&);

}  // namespace properties
