// `drawproof payments`: staff look after the money of a lottery that runs.
#include <algorithm>
#include <memory>
#include <utility>

#include "system/input/input.h"
#include "system/input/options.h"
#include "system/input/say.h"
#include "system/lottery/backoffice/desk.h"
#include "system/lottery/protocol/money.h"
#include "system/lottery/web/forms.h"
#include "system/serve/commands/commands.h"
#include "system/serve/commands/desk_call.h"
#include "system/serve/words.h"

namespace cli {
namespace {

using input::harmless;
using lottery::money;

struct DeskChoice {
  DeskPlace place;
  std::string deed;  // empty: list what waits
  std::string id;
  std::string staff;
  std::string reason;
  bool takes_back = false;
  std::string customer;
  std::string amount;
};

// Errors: input::InputError.
std::int64_t signed_amount(std::string_view text) {
  const bool takes = text.starts_with('-');
  std::optional<std::int64_t> amount;
  for (const char* currency : {"eur", "gbp", "usd"}) {
    amount =
        amount ? amount
               : lottery::amount_in(text.substr(takes || text.starts_with('+') ? 1 : 0), currency);
  }
  if (amount.value_or(0) == 0) {
    throw input::InputError(
        "--amount: expected an amount such as 20.50, or -20.50 to take it, got \"" +
        harmless(std::string(text)) + "\"");
  }
  return takes ? -*amount : *amount;
}

std::string body_for(const DeskChoice& choice) {
  const std::string& id = choice.id;
  if (choice.deed == "refund") {
    return rpc::encode(lottery::RefundPurchase{id, choice.staff, choice.reason});
  }
  if (choice.deed == "return") {
    return rpc::encode(lottery::ReturnPayout{id, choice.staff, choice.reason});
  }
  if (choice.deed == "settle") {
    return rpc::encode(lottery::SettleStray{id, choice.customer, choice.staff, choice.reason});
  }
  if (choice.deed == "balance") {
    return rpc::encode(lottery::CorrectBalance{choice.customer, id, signed_amount(choice.amount),
                                               choice.staff, choice.reason});
  }
  if (choice.deed == "confirm-restore") {
    return rpc::encode(lottery::ConfirmRestore{choice.staff, choice.reason});
  }
  return rpc::encode(lottery::DecideDispute{id, choice.takes_back ? lottery::kMaxMovement : 0,
                                            choice.staff, choice.reason});
}

rpc::HttpRequest request_for(const DeskChoice& choice, std::int64_t skip) {
  if (choice.deed.empty() || choice.deed == "show") {
    return {"GET",
            choice.deed.empty() ? "/matters?skip=" + std::to_string(skip) : "/money/" + choice.id,
            {},
            {}};
  }
  return {"POST", "/" + choice.deed, {}, body_for(choice)};
}

void print_dispute(const lottery::DisputeView& it) {
  input::say("  dispute {} of {} about {}, {}: {}. {}\n", harmless(it.dispute), harmless(it.user),
             it.purchase, money(it.amount), it.state,
             it.decision.empty() ? "It blocks the payouts" : "Decided by " + harmless(it.decision));
}

void print_strays(const std::vector<lottery::StrayView>& strays, bool are_unfunded,
                  std::string_view heading) {
  for (const lottery::StrayView& it : strays) {
    if ((it.kind == lottery::kUnfundedPayout) == are_unfunded) {
      input::say("{}  {}\n", std::exchange(heading, ""),
                 harmless(fmt::format("{}: {}{}{} of {}, for {}", it.movement, it.kind,
                                      it.object.empty() ? "" : " ", it.object, money(it.amount),
                                      it.payment)));
    }
  }
}

void print_doubts(const std::vector<lottery::PaymentView>& doubts, bool are_unmade_refunds,
                  std::string_view heading) {
  for (const lottery::PaymentView& it : doubts) {
    if ((it.kind == "refund" && it.object.empty()) == are_unmade_refunds) {
      input::say("{}  {} of {} for {}, since {}\n", std::exchange(heading, ""), it.kind,
                 money(it.amount), it.reference, serve::utc_time(it.since_us));
    }
  }
}

void print_matters(const lottery::MattersView& matters) {
  if (matters.restored_us != 0) {
    input::say(
        "The ledger was restored from a backup of {}. Nothing is sold or paid out until `payments "
        "confirm-restore`.\n",
        serve::utc_time(matters.restored_us));
  } else if (matters.disputes.empty() && matters.doubts.empty() && matters.strays.empty()) {
    input::say("Nothing waits for staff.\n");
  }
  if (!matters.disputes.empty()) {
    input::say("Disputes. `payments decide ID` lets the user have payouts again:\n");
    std::ranges::for_each(matters.disputes, print_dispute);
  }
  print_doubts(matters.doubts, true,
               "Refunds that the provider has refused or not answered. Look at the charge there. "
               "The lottery goes on trying, so do not give the money to a balance as well:\n");
  print_doubts(matters.doubts, false,
               "Without an outcome for a day. For a payout, `payments return ID` asks the "
               "provider, and puts the money back on the balance:\n");
  print_strays(matters.strays, true,
               "Payouts that the provider has refused, because your balance there is too low. The "
               "players have the amounts back. Add funds, then `payments settle ID`:\n");
  print_strays(matters.strays, false,
               "Movements that fit no payment, as after a restore or a refund by hand. Look them "
               "up at the bank or provider. `payments settle ID` books one:\n");
}

void print_confirmation(const lottery::RestoreConfirmed& done) {
  if (!done.was_waiting) {
    input::say("No restore waits for a confirmation.\n");
    return;
  }
  if (done.payouts_booked + done.charges_refunded + done.refunds_booked > 0) {
    input::say("Of the time after the backup: {} taken from balances, {} refunded, {} booked.\n",
               serve::counted(done.payouts_booked, "payout"),
               serve::counted(done.charges_refunded, "charge"),
               serve::counted(done.refunds_booked, "refund"));
  }
  input::say("The restore is confirmed, and no longer stops sales and payouts.{}\n",
             done.left == 0 ? "" : " `payments` lists what is left for staff.");
}

void print_trail(const lottery::Trail& trail) {
  const lottery::MoneyView& it = trail.money;
  input::say("{} of {}, {}: {}{}\n", it.reference, harmless(it.user), money(it.amount), it.state,
             it.is_refunded_by_staff ? ", and refunded by staff" : "");
  for (const lottery::PaymentView& payment : it.payments) {
    const bool has_failed = payment.kind == "refund" && payment.state == "FAILED";
    input::say("  {}  {} {}: {}{}\n", serve::utc_time(payment.since_us), payment.kind,
               payment.object.empty() ? "without an id" : harmless(payment.object), payment.state,
               has_failed ? ", so the money is on the user's balance" : "");
  }
  if (it.payments.empty()) {
    input::say("  Nothing of it has gone through a payment provider.\n");
  }
  std::ranges::for_each(it.disputes, print_dispute);
  for (const std::string& line : trail.at_provider) {
    input::say("{}\n", harmless(line));
  }
}

// `body`: the first page.
int print_all_matters(serve::Office& office, std::string body) {
  lottery::MattersView all;
  for (std::int64_t skip = lottery::kMattersAtOnce;; skip += lottery::kMattersAtOnce) {
    const auto page = rpc::decode_known<lottery::MattersView>(body);
    all.disputes.insert(all.disputes.end(), page.disputes.begin(), page.disputes.end());
    all.doubts.insert(all.doubts.end(), page.doubts.begin(), page.doubts.end());
    all.strays.insert(all.strays.end(), page.strays.begin(), page.strays.end());
    all.restored_us = page.restored_us;
    const bool is_last = page.disputes.empty() && page.doubts.empty() && page.strays.empty();
    rpc::HttpResponse next =
        is_last ? rpc::HttpResponse() : ask_any_desk(office, request_for({}, skip));
    if (next.status != 200) {
      print_matters(all);
      input::say(stderr, "{}",
                 is_last ? "" : "drawproof: there may be more, but no app server answers\n");
      return is_last ? kHolds : kLivenessViolated;
    }
    body = std::move(next.body);
  }
}

int run_desk(DeskChoice choice) {
  const bool names_somebody = choice.deed == "balance" || !choice.customer.empty();
  choice.customer = names_somebody ? account_name(choice.customer) : "";
  const rpc::HttpRequest request = request_for(choice, 0);
  const std::unique_ptr<serve::Office> office = choice.place.open();
  if (const int code = names_somebody ? require_account(*office, choice.customer) : kHolds;
      code != kHolds) {
    return code;
  }
  // A confirmation asks the provider about each payment since the backup.
  const std::chrono::seconds patience(choice.deed == "confirm-restore" ? 3600 : 30);
  const rpc::HttpResponse answer = ask_any_desk(*office, request, patience);
  if (answer.status == 409 && choice.deed == "balance") {
    throw input::InputError(
        choice.id + " is booked already, with another amount. Give this correction a new name");
  }
  if (answer.status != 200) {
    return tell_refusal(answer, choice.id);
  }
  if (choice.deed.empty()) {
    return print_all_matters(*office, answer.body);
  }
  if (choice.deed == "show") {
    print_trail(rpc::decode_known<lottery::Trail>(answer.body));
  } else if (choice.deed == "decide") {
    print_dispute(rpc::decode_known<lottery::DisputeView>(answer.body));
  } else if (choice.deed == "confirm-restore") {
    print_confirmation(rpc::decode_known<lottery::RestoreConfirmed>(answer.body));
  } else if (choice.deed == "balance") {
    input::say("The correction {} is booked, once. {} has {}.\n", choice.id, choice.customer,
               money(rpc::decode_known<lottery::BalanceView>(answer.body).balance));
  } else if (choice.deed == "settle") {
    const auto settled = rpc::decode_known<lottery::SettledStray>(answer.body);
    input::say(
        "{}\n",
        harmless(fmt::format(
            "The {} {} of {} is settled{}, by {}", settled.kind, choice.id, money(settled.amount),
            settled.customer.empty() ? "" : " with the balance of " + settled.customer,
            settled.decision)));
  } else if (choice.deed == "refund") {
    input::say(
        "{0} is refunded, once. Its tickets stay in the draw. `payments show {0}` follows the "
        "money.\n",
        choice.id);
  } else {
    input::say("{} is {}.\n", choice.id,
               rpc::decode_known<lottery::PaymentView>(answer.body).state == "FAILED"
                   ? "back on the balance"
                   : "paid after all");
  }
  return kHolds;
}

}  // namespace

void add_payments(CLI::App& program, Action& action) {
  const auto choice = std::make_shared<DeskChoice>();
  CLI::App* payments = program.add_subcommand(
      "payments",
      "For staff, while the lottery runs: list the disputes and payouts that wait for them, "
      "follow\nthe money of a purchase, refund it, correct a balance, confirm a restore. The exit "
      "code is 3 if\nno server answers");
  payments->require_subcommand(0, 1)->fallthrough(false);
  choice->place.add_to(*payments);
  const auto is_id = [](const std::string& id) {
    const bool is_plain = !id.empty() && id.size() <= lottery::kMaxIdBytes &&
                          std::ranges::all_of(id, [](char c) { return c > ' ' && c <= '~'; });
    return is_plain ? "" : "expected an id without spaces, such as p12.0 or case-17";
  };
  const auto add = [&](const std::string& deed, const char* about, const char* id) {
    CLI::App* command = payments->add_subcommand(deed, about)->fallthrough();
    if (id != nullptr) {
      command->add_option("id", choice->id, id)->required()->check(is_id);
    }
    if (deed != "show") {
      add_signature(*command, choice->staff, choice->reason);
    }
    command->callback([choice, deed] { choice->deed = deed == "correct" ? "balance" : deed; });
    return command;
  };
  add("show", "Follow the money from the intent to the operator's own bank",
      "A purchase or payout");
  add("refund", "Give the price back: to the card, or else to the balance", "A purchase");
  add("decide", "Let a dispute block its user's payouts no longer", "The dispute")
      ->add_flag("--take-back", choice->takes_back,
                 "Take the disputed amount from the balance, as far as it is there");
  add("return", "Put a payout that is in doubt back on the balance", "The payout");
  add("settle", "Book a movement that fits no payment. A charge without --customer is refunded",
      "The movement")
      ->add_option("--customer", choice->customer,
                   "Whose balance it concerns; default: it is the operator's");
  CLI::App* correct =
      add("correct", "Add to a balance, or take from it",
          "A name for this correction, such as case-17. Each is booked once for a customer");
  correct->add_option("--customer", choice->customer, "Whose balance it is")->required();
  correct->add_option("--amount", choice->amount, "Such as 20.50, or -20.50 to take it")
      ->required();
  add("confirm-restore",
      "After `restore`: reconcile with the payment provider, then sell and pay out again", nullptr);
  payments->callback([choice, &action] { action = [choice] { return run_desk(*choice); }; });
}

}  // namespace cli
