#include "properties/lottery/pages/page_agreement.h"

#include <algorithm>

#include "system/lottery/protocol/money.h"

namespace properties {
namespace {

constexpr int kUnderWay = 202;
constexpr int kFirstRefusal = 300;

// What became of the order, in the words of a page. Empty: the ledger does not know it.
std::string_view outcome_of(const lottery::PageStatus& order, const Reference& reference) {
  const KeyRow* row = reference.state().key_row(order.user, order.key);
  if (row == nullptr) {
    return {};
  }
  if (row->reply.status == kUnderWay) {
    return "under way";
  }
  return row->reply.status < kFirstRefusal ? "confirmed" : "rejected";
}

}  // namespace

void PageAgreement::on_event(simnet::Time at, const env::EventRef& event,
                             const Evidence& evidence) {
  note_balances(evidence.reference);
  if (const auto* said = event.as<lottery::PageStatus>()) {
    judge_status(at, *said, evidence);
  } else if (const auto* showed = event.as<lottery::PageShowedBalance>()) {
    judge_balance(at, *showed, evidence);
  } else if (const auto* sent = event.as<lottery::CartSent>()) {
    std::int64_t& first = users_[sent->user].cart_version;
    first = first == 0 ? sent->version : first;
  } else if (const auto* started = event.as<lottery::ClientStarted>()) {
    users_[started->user].open_orders = 0;
  }
}

void PageAgreement::note_balances(const Reference& reference) {
  for (const Folded& folded : reference.folded()) {
    for (const std::string& id : folded.accounts) {
      if (const std::string user = account::owner_of_balance(id); !user.empty()) {
        balances_[account::wallet(user)].insert(reference.state().balance_of(user));
      }
    }
  }
}

// An audit cannot tell which entries a stored cart has come after, so it leaves carts to S26.
void PageAgreement::judge_status(simnet::Time at, const lottery::PageStatus& said,
                                 const Evidence& evidence) {
  const Reference& reference = evidence.reference;
  if (said.status == "confirmed" || said.status == "rejected") {
    judge_order(at, said, reference);
    if (said.status == "rejected" && outcome_of(said, reference).empty()) {
      unknown_.push_back(said);
    }
  } else if (said.what == "shop" && said.status == "loading") {
    users_[said.user].cart_version = 0;
  } else if (said.what == "cart" && said.status == "ready" && !evidence.is_audit()) {
    judge_cart(at, said.user, reference);
  }
}

void PageAgreement::judge_order(simnet::Time at, const lottery::PageStatus& said,
                                const Reference& reference) {
  const std::string_view outcome = outcome_of(said, reference);
  expect(said.status == (outcome.empty() ? "rejected" : outcome), at, [&] {
    return said.user + "'s page says that " + said.what + " " + said.key + " is " + said.status +
           ", and in the ledger it is " + std::string(outcome.empty() ? "unknown" : outcome);
  });
}

void PageAgreement::judge_cart(simnet::Time at, const std::string& user,
                               const Reference& reference) {
  const auto& sessions = reference.state().sessions().all();
  const auto cart = sessions.find("cart-" + user);
  const std::int64_t stored = cart == sessions.end() ? 0 : cart->second.version;
  const std::int64_t sent = std::max<std::int64_t>(1, users_[user].cart_version);
  expect(stored >= sent, at, [&] {
    return fmt::format(
        "{}'s page says that version {} of their cart is stored, and the ledger has {}", user, sent,
        stored == 0 ? "none" : "version " + std::to_string(stored));
  });
}

void PageAgreement::judge_balance(simnet::Time at, const lottery::PageShowedBalance& showed,
                                  const Evidence& evidence) {
  users_[showed.user].open_orders = showed.open;
  // The page of 0.1.0 shows negative balances as pending, and its records must pass an audit.
  const bool may_be_pending = showed.amount >= 0 || evidence.is_audit();
  const bool has_had =
      showed.amount == 0 || balances_[account::wallet(showed.user)].contains(showed.amount);
  expect(has_had || (showed.open > 0 && may_be_pending), at, [&] {
    return showed.user + "'s page shows a balance of " + lottery::money(showed.amount) +
           ", which they have never had";
  });
}

void PageAgreement::at_end(const FinalState& final, const Reference& reference) {
  for (const lottery::PageStatus& said : unknown_) {
    judge_order(final.at, said, reference);
  }
  if (!final.healed || !final.unfinished.empty()) {
    return;
  }
  for (const auto& user : users_) {
    expect(user.second.open_orders == 0, final.at,
           "{}'s page still marks the balance as pending, although all is at rest", user.first);
  }
}

template Checker make_property<PageAgreement>(const SharedEvidence&);

}  // namespace properties
