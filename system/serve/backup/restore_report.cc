#include "system/serve/backup/restore_report.h"

#include "system/input/say.h"
#include "system/lottery/protocol/money.h"
#include "system/replica/log.h"
#include "system/serve/currency.h"
#include "system/serve/new_folder.h"
#include "system/serve/words.h"

namespace serve {
namespace {

std::string line_of(const Sum& sum, const char* kind, const char* what) {
  return sum.count == 0 ? ""
                        : "  " + counted(sum.count, kind) + " of together " +
                              lottery::money(sum.amount) + ": " + what + "\n";
}

}  // namespace

std::string losses_report(const Backup& backup) {
  return "This lottery was restored as it was at " + utc_time(backup.at_us) + ", entry " +
         std::to_string(backup.entry) +
         ". Reservations, prizes, purchases from a balance, and refunds and corrections by staff "
         "of a later time are lost. "
         "Everybody has to sign in again.\n";
}

std::string accounts_report(const Remains& remains, const Reconciled& done) {
  std::string text;
  for (const std::string& problem : remains.problems) {
    text += "Not read: " + problem + "\n";
  }
  if (remains.ledger.empty()) {
    return text +
           "Also lost: new accounts, changes of passwords and second factors, breaks and "
           "self-exclusions, limits, blocks and roles. So old passwords work again, and those who "
           "have "
           "excluded themselves can buy: tell your players. If a later folder of a ledger is left, "
           "restore again with --remains.\n";
  }
  return text + "Taken over from " + remains.ledger + ", as of " + utc_time(remains.at_us) + ": " +
         counted(done.accounts, "new or changed password") + ", the breaks, limits and marks of " +
         counted(done.standings, "player") + ", and all second factors. Later ones are lost.\n";
}

std::string bank_report(const Reconciled& done, bool is_later, bool has_provider) {
  std::string text =
      line_of(done.completed, "payment", "the backup has the reservation, so the ticket counts") +
      line_of(done.to_refund, "payment",
              "the ticket is lost, and the lottery refunds it when it starts") +
      line_of(done.refunded_before, "payment", "refunded already") +
      line_of(done.payouts_booked, "payout", "debited from the restored balances");
  for (const auto& [id, amount] : done.lost_payouts) {
    text += fmt::format(
        "  payout {0} of {1}: nothing says whose it was. `drawproof payments settle {0} --customer "
        "NAME` debits it\n",
        id, lottery::money(amount));
  }
  text = text.empty() ? "" : "The bank has gone on:\n" + text;
  if (has_provider) {
    return text +
           "The payment provider has gone on. The confirmation reads what it has done: it refunds "
           "charges whose tickets are lost, and debits payouts from the restored balances.\n";
  }
  return !is_later ? "The bank has gone back with it, and knows of no later payment. If its folder "
                     "is still there, restore again with --bank.\n"
         : text.empty() ? "The bank has moved no money since.\n"
                        : text;
}

std::string draws_report(store::Database& books) {
  store::Query draws = books.query(
      "SELECT id FROM draws WHERE (state = 'OPEN' OR state = 'CLOSED') AND game <> '' "
      "ORDER BY closes_at_us");
  const std::vector<std::string> names = draws.all_texts();
  return names.empty() ? ""
                       : fmt::format(
                             "These draws have the tickets of the backup. If they were drawn "
                             "since, they may get other numbers now: {}.\n",
                             fmt::join(names, ", "));
}

std::string log_report(const std::string& ledger) {
  const raft::Index first = replica::Log(on_disk(ledger + "/log"), {}).first_kept();
  return first <= 1 ? ""
                    : "The log begins with entry " + std::to_string(first) +
                          ", so `audit` needs --checkpoint: one that you have saved, or "
                          "ledger/books.db in a copy of the backup.\n";
}

std::string next_steps_report(const std::string& data) {
  const std::string currency = noted_currency(data);
  return (currency.empty() ? "The backup does not name its currency. Unless that is eur, start "
                             "with --currency.\n"
          : currency == "eur"
              ? ""
              : "It counts in " + currency + ": start it with --currency " + currency + ".\n") +
         "Refunds at the built-in bank go on as soon as it runs.\n"
         "Nothing is sold or paid out until you start it and confirm this report:\n  drawproof "
         "payments confirm-restore --data " +
         data + " --by NAME --reason TEXT\n";
}

}  // namespace serve
