// S52: what a page says about an order fits what the ledger has done with it. A number that is sold
// out is called so. A payment is announced, as paid only when it is. Good news is no alert. The
// link to the account says whose it is, and a balance that he has had.
//
// Oracle: the replies, purchases and balances of the reference. Blind: colours; the wording of
// other refusals.
#include "properties/lottery/evidence/property.h"
#include "properties/lottery/pages/past.h"
#include "properties/lottery/pages/text.h"
#include "system/lottery/protocol/player_events.h"
#include "system/lottery/web/forms.h"

namespace properties {

class MessagesShown final : public OccasionalProperty {
 public:
  // Ownership: `past` outlives it, and sees each event first.
  explicit MessagesShown(const Past& past) : past_(past) {}

  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (const auto* ordered = event.as<lottery::PlayerOrdered>()) {
      numbers_[ordered->user] =
          lottery::number_in(lottery::field(lottery::parse_form(ordered->form), "number"));
    }
    const auto* read = event.as<lottery::PlayerRead>();
    if (read == nullptr) {
      return;
    }
    judge_account_link(at, *read);
    const std::string alert = page_text::between(read->text, "Alert: ");
    for (const char* good : {"Your limit holds", "All tickets are paid", "Your payments are"}) {
      expect(!alert.starts_with(good), at, "{} raises an alert for the good news \"{}\"",
             page_text::name_of(*read), alert);
    }
    if (page_text::has(read->text, "Too much is going on now") ||
        alert.starts_with("We have no answer yet")) {
      return;
    }
    const KeyRow* row =
        evidence.reference.state().key_row(read->user, read->key + numbers_[read->user]);
    if (read->order == "/buy" && row != nullptr && error_word(row->reply.body) == "sold_out") {
      expect(alert.starts_with("All tickets with this number are taken"), at,
             "{} says \"{}\" of a number that is sold out", page_text::name_of(*read), alert);
    }
    if (read->order == "/basket" && alert.empty()) {
      judge_payment(at, *read, evidence.reference);
    }
  }

 private:
  // Each page from which he can sign out has it, before any other link to /account.
  void judge_account_link(simnet::Time at, const lottery::PlayerRead& read) {
    if (!page_text::has(read.text, "Sign out")) {
      return;
    }
    const std::string link = page_text::between(read.text, "[/account] ");
    const std::string balance = page_text::between(link, ", balance ");
    const bool may_lack_it = balance.empty() && (read.status == 503 || read.path == read.order);
    expect(link.starts_with("Account of " + read.user) &&
               (may_lack_it || past_.was_balance(read.user, balance)),
           at, "{} has the link \"{}\", which does not tell the user's name and balance",
           page_text::name_of(read), link);
  }

  // The key of each payment is that of the form and the purchase.
  void judge_payment(simnet::Time at, const lottery::PlayerRead& read, const Reference& reference) {
    const std::string news = page_text::between(read.text, "Status: ");
    expect(!news.empty(), at, "{} announces nothing after the payment", page_text::name_of(read));
    if (!news.starts_with("All tickets are paid")) {
      return;
    }
    for (const auto& [id, purchase] : past_.purchases()) {
      if (reference.in_log({read.user, read.key + "-" + id})) {
        expect(purchase.states.contains(PurchaseState::confirmed), at,
               "{} says that all tickets are paid, and {} is not", page_text::name_of(read), id);
      }
    }
  }

  const Past& past_;
  std::map<std::string, std::string> numbers_;  // in the latest form of each player
};

template Checker make_property<MessagesShown>(const SharedEvidence&);

}  // namespace properties
