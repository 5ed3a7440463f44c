// The lottery's tables beside the timeline: the ledger database and the bank's records.
#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "system/text/text.h"
#include "traces/lottery/witness/narration.h"
#include "traces/story/in_order.h"

namespace witness {
namespace {

using story::AccountChange;
using story::BankRow;
using story::DrawChange;
using story::in_order;
using story::PurchaseChange;
using story::Story;
using story::Table;
using story::Time_us;

using Cells = std::vector<std::string>;

constexpr std::size_t kAll = 1000;  // rows

// "12.05" for 1205 hundredths of the currency.
std::string amount_text(std::int64_t amount) {
  return fmt::format("{}{}.{:02}", amount < 0 ? "-" : "", std::abs(amount / 100),
                     std::abs(amount % 100));
}

Table draws_table(const Story& story) {
  Table table{"Draws", {"draw", "state", "tickets", "numbers", "prizes paid"}, {}, kAll};
  for (const DrawChange& it : story.draws) {
    const std::string paid =
        it.prizes == 0 ? "" : std::to_string(it.paid) + " of " + std::to_string(it.prizes);
    table.rows.push_back(
        {it.at_us, it.draw, {it.draw, it.state, std::to_string(it.tickets), it.numbers, paid}});
  }
  return table;
}

Table states_table(const Story& story) {
  Table table{"Purchases by state", {"state", "purchases"}};
  std::map<std::string, std::string> states;  // by purchase
  std::map<std::string, int> counts;
  const auto count = [&](Time_us at, const std::string& state, int more) {
    const int now = counts[state] += more;
    table.rows.push_back({at, state, now > 0 ? Cells{state, std::to_string(now)} : Cells()});
  };
  for (const PurchaseChange& it : story.purchases) {
    if (const std::string before = std::exchange(states[it.purchase], it.state);
        before != it.state) {
      count(it.at_us, before, -1);
      count(it.at_us, it.state, 1);
    }
  }
  return table;
}

// Each with what the bank has moved for it by then.
Table purchases_table(const Story& story) {
  struct Known {
    const PurchaseChange* latest = nullptr;
    std::int64_t charged = 0;
    std::int64_t refunded = 0;
    int charges = 0;
  };
  Table table{"Purchases", {"purchase", "user", "state", "n / price", "bank"}};
  std::map<std::string, Known> purchases;
  const auto show = [&](Time_us at, const Known& known) {
    if (const PurchaseChange* const it = known.latest) {
      table.rows.push_back(
          {at,
           it->purchase,
           {it->purchase, it->user,
            it->state + (it->attempt > 1 ? " #" + std::to_string(it->attempt) : ""),
            std::to_string(it->count) + " / " + amount_text(it->price),
            amount_text(known.charged) +
                (known.refunded > 0 ? " − " + amount_text(known.refunded) : "")},
           known.charged > it->price || known.charges > 1,
           is_terminal(it->state)});
    }
  };
  auto row = story.bank.begin();
  const auto move_until = [&](Time_us until) {
    for (; row != story.bank.end() && row->at_us <= until; ++row) {
      Known& known = purchases[row->purchase];
      (row->kind == "charge" ? known.charged : known.refunded) += row->amount;
      known.charges += row->kind == "charge" ? 1 : 0;
      show(row->at_us, known);
    }
  };
  for (const PurchaseChange& change : story.purchases) {
    move_until(change.at_us);
    purchases[change.purchase].latest = &change;
    show(change.at_us, purchases[change.purchase]);
  }
  move_until(INT64_MAX);
  return table;
}

// Also adds the sum of each kind to `money`.
Table bank_table(const Story& story, Table& money) {
  Table table{.title = "Bank", .columns = {"second", "kind", "key", "amount"}, .most = 6};
  std::map<std::string, std::int64_t> sums;
  for (const BankRow& it : story.bank) {
    table.rows.push_back({it.at_us,
                          std::to_string(table.rows.size()),
                          {fmt::format("{:.3f}", traces::seconds(it.at_us)), it.kind, it.key,
                           amount_text(it.amount)}});
    const std::string sum = "bank: " + it.kind;
    money.rows.push_back({it.at_us, sum, {sum, amount_text(sums[sum] += it.amount)}});
  }
  return table;
}

// Accounts of tickets are added up for each draw, and those of users and purchases over all of
// them.
void add_accounts(const Story& story, Table& tickets, Table& balances, Table& money) {
  std::map<std::string, AccountChange> before;
  std::map<std::string, AccountChange> sums;
  for (const AccountChange& it : story.accounts) {
    const std::string family = it.account.substr(0, it.account.find('['));
    const std::string of = it.account.substr(std::min(family.size() + 1, it.account.size()));
    const std::string owner = of.substr(0, of.find_first_of(",]"));
    const bool is_stock = family == "STOCK" || family == "SOLD" || family == "MINT";
    const AccountChange was = std::exchange(before[it.account], it);
    const bool is_merged =
        family == "WALLET" || family == "DEBT" || family == "SUSPENSE" || family == "CLEARING";
    const std::string& name = is_merged ? family : it.account;
    AccountChange& sum = sums[is_stock ? family + owner : name];
    sum.posted += it.posted - was.posted;
    sum.incoming += it.incoming - was.incoming;
    sum.outgoing += it.outgoing - was.outgoing;
    if (is_stock) {
      const std::int64_t sold = sums["SOLD" + owner].posted;
      const std::int64_t held = sums["SOLD" + owner].incoming;
      const std::int64_t free = sums["STOCK" + owner].posted - sums["STOCK" + owner].outgoing;
      const std::int64_t minted = -sums["MINT" + owner].posted;
      tickets.rows.push_back({it.at_us,
                              owner,
                              {owner, std::to_string(sold), std::to_string(held),
                               std::to_string(free), std::to_string(minted)},
                              sold + held > minted,
                              false,
                              {sold, held, free}});
    } else if (it.posted != was.posted) {
      money.rows.push_back({it.at_us, name, {name, amount_text(sum.posted)}});
    }
    if (family == "WALLET") {
      balances.rows.push_back(
          {it.at_us,
           owner,
           {owner, amount_text(it.posted - it.outgoing), amount_text(it.outgoing)},
           false,
           it.posted == 0 && it.outgoing == 0});
    }
  }
}

}  // namespace

std::vector<Table> tables_of(const Story& story) {
  if (story.accounts.empty() && story.purchases.empty() && story.draws.empty() &&
      story.bank.empty() && story.recipe.version.empty()) {
    return {};  // it is of another system
  }
  Table tickets{"Tickets", {"draw", "sold", "held", "free", "minted"}, {}, kAll};
  Table balances{"Balances of users", {"user", "can spend", "being paid out"}};
  Table money{.title = "Money", .columns = {"accounts", "balance"}, .most = kAll};
  add_accounts(story, tickets, balances, money);
  Table bank = bank_table(story, money);
  in_order(money.rows, &Table::Row::at_us);
  return {draws_table(story), std::move(tickets),  states_table(story), purchases_table(story),
          std::move(bank),    std::move(balances), std::move(money)};
}

}  // namespace witness
