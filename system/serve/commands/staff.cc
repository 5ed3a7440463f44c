// `drawproof staff`: operators say who belongs to the staff, and their services mark accounts.
#include <memory>

#include "system/input/say.h"
#include "system/lottery/backoffice/desk.h"
#include "system/rpc/codec.h"
#include "system/serve/commands/commands.h"
#include "system/serve/commands/desk_call.h"

namespace cli {
namespace {

struct StaffChoice {
  DeskPlace place;
  lottery::MarkAccount mark;
};

int mark_account(const StaffChoice& choice) {
  lottery::MarkAccount mark = choice.mark;
  mark.customer = account_name(mark.customer);
  const std::unique_ptr<serve::Office> office = choice.place.open();
  if (const int code = require_account(*office, mark.customer); code != kHolds) {
    return code;
  }
  const bool resets = mark.mark == "reset";
  const std::string body =
      resets ? rpc::encode(lottery::AccountReset{mark.customer, mark.staff, mark.reason})
             : rpc::encode(mark);
  const rpc::HttpResponse answer =
      ask_any_desk(*office, {"POST", resets ? "/reset" : "/mark", {}, body});
  if (answer.status != 200) {
    return tell_refusal(answer, "the account " + mark.customer);
  }
  if (resets) {
    input::say(
        "{}\nWith this recovery code {} sets a new password, at /recover of the website. All "
        "earlier codes are void.\n",
        rpc::decode_known<lottery::ResetCode>(answer.body).code, mark.customer);
    return kHolds;
  }
  input::say("{}: {} is now {}.{}\n", mark.customer, mark.mark, mark.value,
             mark.mark == "role" && mark.value != "none"
                 ? " With a second factor, the back office is at /staff of the website."
                 : "");
  return kHolds;
}

}  // namespace

void add_staff(CLI::App& program, Action& action) {
  const auto choice = std::make_shared<StaffChoice>();
  CLI::App* staff = program.add_subcommand(
      "staff",
      "While the lottery runs: give an account a role in the back office, say that its "
      "owner's\nage is checked, block it, or let its owner set a new password. The exit code is 3 "
      "if no\nserver answers");
  staff->require_subcommand(1)->fallthrough(false);
  choice->place.add_to(*staff);
  const auto add = [&](const std::string& mark, const char* about,
                       const std::vector<std::string>& values) {
    CLI::App* command = staff->add_subcommand(mark, about)->fallthrough();
    command->add_option("name", choice->mark.customer, "Of the account")->required();
    if (!values.empty()) {
      command->add_option("value", choice->mark.value)->required()->check(CLI::IsMember(values));
    }
    add_signature(*command, choice->mark.staff, choice->mark.reason);
    command->callback([choice, mark] { choice->mark.mark = mark; });
  };
  add("role", "What it may do in the back office", {"support", "manager", "none"});
  add("verified", "Whether age and identity are checked", {"yes", "no"});
  add("blocked", "Whether it can neither buy nor be paid out", {"yes", "no"});
  add("reset", "Print a recovery code for somebody who has lost the password. Check first who asks",
      {});
  staff->callback([choice, &action] { action = [choice] { return mark_account(*choice); }; });
}

}  // namespace cli
