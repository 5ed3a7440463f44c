// S58: staff see and do what their role allows, no more and no less, and nothing that concerns
// themselves. A withdrawn role counts at once. The log has what they sent under their name, and
// "Done" means that it is there.
//
// Oracle: the forms that clerks have sent, and the roles that the log has given them since each
// form was sent. Blind: the operators' own port; what a page of the back office says.
#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/player_events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/parse.h"

namespace properties {
namespace {

// The form that stands for a command. It has no user if staff send no such command.
lottery::ClerkAsked staff_form_of(const lottery::Command& command) {
  if (const auto* mark = std::get_if<lottery::MarkAccount>(&command)) {
    return {mark->staff, "mark", mark->customer, mark->value, mark->reason};
  }
  if (const auto* rule = std::get_if<lottery::SetRule>(&command)) {
    return {rule->staff, "rule", rule->rule, rule->value == 1 ? "yes" : "no", rule->reason};
  }
  if (const auto* refund = std::get_if<lottery::RefundPurchase>(&command)) {
    return {refund->staff, "refund", refund->purchase, "", refund->reason};
  }
  if (const auto* decision = std::get_if<lottery::DecideDispute>(&command)) {
    return {decision->staff, "decide", decision->dispute, decision->take_back > 0 ? "yes" : "no",
            decision->reason};
  }
  if (const auto* payout = std::get_if<lottery::ReturnPayout>(&command)) {
    return {payout->staff, "return", payout->payout, "", payout->reason};
  }
  if (const auto* change = std::get_if<lottery::CorrectBalance>(&command)) {
    return {change->staff, "balance", change->customer, change->amount > 0 ? "yes" : "no",
            change->reason};
  }
  if (const auto* stray = std::get_if<lottery::SettleStray>(&command)) {
    return {stray->staff, "settle", stray->movement, "", stray->reason};
  }
  const auto* note = std::get_if<lottery::SessionPut>(&command);
  if (note != nullptr && note->user == lottery::kLedgerItself &&
      (note->session.starts_with("correction/") || note->session.starts_with("reset/"))) {
    const rpc::Json data = rpc::parse(note->data);
    const bool is_reset = note->session.starts_with("reset/");
    return {data.value("staff", ""), is_reset ? "reset" : "correct",
            data.value(is_reset ? "customer" : "draw", ""), "", data.value("reason", "")};
  }
  return {};
}

// Whose account, purchase, payout or dispute it is.
std::string concerned_by(const std::string& id, const Reference& reference) {
  const auto& disputes = reference.state().disputes();
  if (const auto dispute = disputes.find(id); dispute != disputes.end()) {
    return dispute->second.user;
  }
  const lottery::Hold* const hold = reference.hold_of(id);
  const lottery::Withdraw* const payout = reference.withdrawal_of(id);
  return hold != nullptr ? hold->user : payout != nullptr ? payout->user : id;
}

// Who settles a charge that was lost also books the refund that this makes.
bool is_refund_for(const std::string& id, const std::string& charge, const Reference& reference) {
  const auto& rows = reference.provider_rows();
  return rows.contains(id) && rows.contains(charge) && rows.at(id).kind == "refund" &&
         rows.at(charge).kind == "charge" && rows.at(id).reference == rows.at(charge).reference;
}

std::string staff_form_text(const lottery::ClerkAsked& form) {
  return "\"" + form.deed + " " + form.id + "\" of " + form.user;
}

}  // namespace

class StaffRights final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (const auto* asked = event.as<lottery::ClerkAsked>()) {
      Staff& staff = staff_[asked->user];
      staff.forms.push_back({*asked, staff.roles.size() - 1});
    } else if (const auto* answer = event.as<lottery::ClerkAnswered>()) {
      on_answer(at, *answer);
    }
    for (const Folded& folded : evidence.reference.folded()) {
      if (!staff_.empty() && folded.entry.index > index_) {
        index_ = folded.entry.index;
        for (std::size_t i = 0; i < folded.replies.size(); ++i) {
          if (folded.replies[i].status == 200) {
            on_command(at, folded.entry.commands[i], evidence.reference);
          }
        }
      }
    }
  }

 private:
  struct Form {
    lottery::ClerkAsked asked;
    std::size_t first_role = 0;  // the place in `roles` when it was sent
    bool is_in_log = false;
  };
  struct Staff {
    std::vector<std::string> roles{"none"};  // in the order of the log
    std::vector<Form> forms;

    // Whether a role since the form was sent gives this answer to the question "may they?".
    bool had_role(const Form& form, bool allows) const {
      const std::string& deed = form.asked.deed;
      const bool is_for_support = deed == "look" || deed == "mark" || deed == "refund";
      return std::any_of(roles.begin() + static_cast<std::ptrdiff_t>(form.first_role), roles.end(),
                         [&](const std::string& role) {
                           return (role == "manager" || (role == "support" && is_for_support)) ==
                                  allows;
                         });
    }
  };

  void on_command(simnet::Time at, const lottery::Command& command, const Reference& reference) {
    const auto* mark = std::get_if<lottery::MarkAccount>(&command);
    if (mark != nullptr && mark->mark == "role" && staff_.contains(mark->customer)) {
      staff_[mark->customer].roles.push_back(mark->value);
    }
    const lottery::ClerkAsked done = staff_form_of(command);
    if (!staff_.contains(done.user)) {
      return;
    }
    Staff& staff = staff_[done.user];
    const auto form = std::ranges::find_if(staff.forms, [&](const Form& one) {
      return one.asked.reason == done.reason && one.asked.deed == done.deed &&
             (one.asked.id == done.id || is_refund_for(done.id, one.asked.id, reference)) &&
             (one.asked.value == "yes") == (done.value == "yes");
    });
    if (form == staff.forms.end()) {
      violated(at, "the log has " + staff_form_text(done) + ", who has sent no such form");
      return;
    }
    form->is_in_log = form->is_in_log || form->asked.id == done.id;
    expect(staff.had_role(*form, true), at, [&] {
      return "the log has " + staff_form_text(done) + ", whose role is " + staff.roles.back();
    });
    // A second decision about a dispute changes nothing.
    const bool is_void = done.deed == "decide" &&
                         !reference.state().disputes().at(done.id).decision.starts_with(done.user);
    expect(is_void || concerned_by(done.id, reference) != done.user, at,
           [&] { return "the log has " + staff_form_text(done) + ", whom it concerns"; });
  }

  void on_answer(simnet::Time at, const lottery::ClerkAnswered& answer) {
    const Staff& staff = staff_.at(answer.user);
    const Form& form = staff.forms.back();
    const bool is_done = answer.message.starts_with("Done");
    if (is_done || answer.message.starts_with("Your role does not allow")) {
      expect(staff.had_role(form, is_done), at, [&] {
        return staff_form_text(form.asked) + (is_done ? " is allowed" : " is refused") +
               " with the role " + staff.roles.back();
      });
    }
    expect(!is_done || form.is_in_log || form.asked.deed == "look", at,
           [&] { return staff_form_text(form.asked) + " is called done, and is not in the log"; });
  }

  std::map<std::string, Staff> staff_;
  std::int64_t index_ = 0;  // of the latest entry
};

template Checker make_property<StaffRights>(const SharedEvidence&);

}  // namespace properties
