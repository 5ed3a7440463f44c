// `drawproof payments`: staff look after the money of a lottery that runs.
#include <memory>

#include "system/lottery/payments/desk.h"
#include "system/lottery/protocol/money.h"
#include "system/serve/words.h"
#include "traces/cli/command.h"
#include "traces/cli/desk_call.h"
#include "traces/cli/exit_code.h"
#include "traces/terminal/paper.h"
#include "traces/text.h"

namespace cli {
namespace {

using lottery::money;
using terminal::harmless;

struct DeskChoice {
  DeskPlace place;
  std::string deed;  // empty: list what waits
  std::string id;
  std::string staff;
  std::string reason;
  bool takes_back = false;
};

rpc::HttpRequest request_for(const DeskChoice& choice, std::int64_t skip) {
  if (choice.deed.empty() || choice.deed == "show") {
    return {"GET",
            choice.deed.empty() ? "/matters?skip=" + std::to_string(skip) : "/money/" + choice.id,
            {},
            {}};
  }
  return {"POST",
          "/" + choice.deed,
          {},
          choice.deed == "refund"
              ? rpc::encode(lottery::RefundPurchase{choice.id, choice.staff, choice.reason})
          : choice.deed == "return"
              ? rpc::encode(lottery::ReturnPayout{choice.id, choice.staff, choice.reason})
              : rpc::encode(lottery::DecideDispute{choice.id,
                                                   choice.takes_back ? lottery::kMaxMovement : 0,
                                                   choice.staff, choice.reason})};
}

void print_dispute(const lottery::DisputeView& it) {
  traces::say(
      "  dispute {} of {} about {}, {}: {}. {}\n", harmless(it.dispute), harmless(it.user),
      it.purchase, money(it.amount), it.state,
      it.decision.empty() ? "It blocks the payouts" : "Decided by " + harmless(it.decision));
}

void print_matters(const lottery::MattersView& matters) {
  if (matters.disputes.empty() && matters.doubts.empty() && matters.strays.empty()) {
    traces::say("Nothing waits for staff.\n");
  }
  if (!matters.disputes.empty()) {
    traces::say("Disputes. `payments decide ID` lets the user have payouts again:\n");
    std::ranges::for_each(matters.disputes, print_dispute);
  }
  if (!matters.doubts.empty()) {
    traces::say(
        "Without an outcome for a day. For a payout, `payments return ID` asks the provider, and "
        "puts the money back on the balance:\n");
    for (const lottery::PaymentView& it : matters.doubts) {
      traces::say("  {} of {} for {}, since {}\n", it.kind, money(it.amount), it.reference,
                  serve::utc_time(it.since_us));
    }
  }
  if (!matters.strays.empty()) {
    traces::say(
        "Movements that fit no payment, as after a restore or a refund by hand. Look them up at "
        "the provider:\n");
    for (const lottery::StrayView& it : matters.strays) {
      traces::say("  {}\n", harmless(fmt::format("{}: {} {} of {}, for {}", it.movement, it.kind,
                                                 it.object, money(it.amount), it.payment)));
    }
  }
}

void print_trail(const lottery::Trail& trail) {
  const lottery::MoneyView& it = trail.money;
  traces::say("{} of {}, {}: {}{}\n", it.reference, harmless(it.user), money(it.amount), it.state,
              it.is_refunded_by_staff ? ", and refunded by staff" : "");
  for (const lottery::PaymentView& payment : it.payments) {
    const bool has_failed = payment.kind == "refund" && payment.state == "FAILED";
    traces::say("  {}  {} {}: {}{}\n", serve::utc_time(payment.since_us), payment.kind,
                payment.object.empty() ? "without an id" : harmless(payment.object), payment.state,
                has_failed ? ", so the money is on the user's balance" : "");
  }
  if (it.payments.empty()) {
    traces::say("  Nothing of it has gone through a payment provider.\n");
  }
  std::ranges::for_each(it.disputes, print_dispute);
  for (const std::string& line : trail.at_provider) {
    traces::say("{}\n", harmless(line));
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
    const bool is_last = page.disputes.empty() && page.doubts.empty() && page.strays.empty();
    rpc::HttpResponse next =
        is_last ? rpc::HttpResponse() : ask_any_desk(office, request_for({}, skip));
    if (next.status != 200) {
      print_matters(all);
      traces::say(stderr, "{}",
                  is_last ? "" : "drawproof: there may be more, but no app server answers\n");
      return is_last ? kHolds : kLivenessViolated;
    }
    body = std::move(next.body);
  }
}

int run_desk(const DeskChoice& choice) {
  const std::unique_ptr<serve::Office> office = choice.place.open();
  const rpc::HttpResponse answer = ask_any_desk(*office, request_for(choice, 0));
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
  } else if (choice.deed == "refund") {
    traces::say(
        "{0} is refunded, once. Its tickets stay in the draw. `payments show {0}` follows the "
        "money.\n",
        choice.id);
  } else {
    traces::say("{} is {}.\n", choice.id,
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
      "follow\nthe money of a purchase, refund it. The exit code is 3 if no server answers");
  payments->require_subcommand(0, 1)->fallthrough(false);
  choice->place.add_to(*payments);
  const auto is_id = [](const std::string& id) {
    const bool is_plain = !id.empty() && id.size() <= lottery::kMaxIdBytes &&
                          std::ranges::all_of(id, [](char c) { return c > ' ' && c <= '~'; });
    return is_plain ? "" : "expected an id such as p12.0";
  };
  const auto add = [&](const std::string& deed, const char* about, const char* id) {
    CLI::App* command = payments->add_subcommand(deed, about)->fallthrough();
    command->add_option("id", choice->id, id)->required()->check(is_id);
    if (deed != "show") {
      add_signature(*command, choice->staff, choice->reason);
    }
    command->callback([choice, deed] { choice->deed = deed; });
    return command;
  };
  add("show", "Follow the money from the intent to the operator's own bank",
      "A purchase or payout");
  add("refund", "Give the price back: to the card, or else to the balance", "A purchase");
  add("decide", "Let a dispute block its user's payouts no longer", "The dispute")
      ->add_flag("--take-back", choice->takes_back,
                 "Take the disputed amount from the balance, as far as it is there");
  add("return", "Put a payout that is in doubt back on the balance", "The payout");
  payments->callback([choice, &action] { action = [choice] { return run_desk(*choice); }; });
}

}  // namespace cli
