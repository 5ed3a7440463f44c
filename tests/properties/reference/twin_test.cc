// The ledger under test against the reference: two implementations of the same
// rules, written apart, must agree on every reply and every row for any sequence of
// commands.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <boost/mp11.hpp>
#include <random>
#include <set>

#include "properties/lottery/evidence/all_rows.h"
#include "properties/lottery/evidence/book_comparison.h"
#include "properties/lottery/reference/ledger.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/refusals.h"
#include "system/lottery/rules/ledger_state.h"
#include "tests/properties/reference/twin_commands.h"
#include "tests/support/folder.h"

namespace properties {
namespace {

std::string disagreement(const lottery::Reply& ledger, const lottery::Reply& rules) {
  return same_reply(ledger, rules)
             ? ""
             : "ledger " + std::to_string(ledger.status) + " " + ledger.body + "\nrules  " +
                   std::to_string(rules.status) + " " + rules.body;
}

std::string difference_of_books(store::Database& database, lottery::LedgerState& ledger,
                                const ReferenceLedger& rules) {
  Differences found = compare_accounts(read_accounts(database), rules.books());
  for (const std::string& sentence : compare_rest(database, rules).first) {
    found.add(sentence);
  }
  for (const auto& [id, purchase] : rules.purchases()) {
    const auto view = ledger.purchase(purchase.text);
    if (!view || rpc::encode(*view) != view_reply(200, purchase).body) {
      found.add("view of " + purchase.text);
    }
  }
  for (const auto& [id, draw] : rules.draws()) {
    if (std::ssize(ledger.tickets(id, 0, 1000).rows) != draw.next_ticket - 1) {
      found.add("tickets of " + id);
    }
  }
  if (ledger.last_now_us() != rules.now_us()) {
    found.add("log time " + std::to_string(ledger.last_now_us()) + " and " +
              std::to_string(rules.now_us()));
  }
  if (ledger.settled_sequence() != rules.settled_sequence()) {
    found.add("settled sequence " + std::to_string(ledger.settled_sequence()) + " and " +
              std::to_string(rules.settled_sequence()));
  }
  return found.first.empty() ? "" : found.first.front();
}

// What the sequences reached, to know that the agreement means something.
struct Reached {
  std::set<std::string> steps;  // "HELD>CHARGING"
  std::set<std::string> words;
  std::set<std::size_t> commands;  // alternatives of lottery::Command
  std::set<std::string> jobs;      // states they ended in
  std::set<std::string> draws;
};

std::string run(const std::vector<Choice>& choices, int batch, std::int64_t step_us,
                Reached* reached = nullptr, const std::string& file = ":memory:") {
  // Books in a file move what is over to their archive at once.
  store::Database database({file, ""});
  database.execute("PRAGMA synchronous=OFF");
  lottery::LedgerState ledger(database, 1);
  ReferenceLedger rules;
  const Interpreter interpreter(rules);
  lottery::Entry entry;
  std::int64_t clock_us = 0;
  // Three draws of different kinds; the tickets of the last one are cheap enough for any winner.
  entry.commands = {interpreter.command({17, 297, 21, 201}),
                    interpreter.command({17, 298, 21, 200}),
                    interpreter.command({17, 299, 21, 402})};
  std::vector<lottery::Command> sent;
  std::string wrong;
  const auto apply = [&] {
    // Every fifth entry is stamped by a leader whose clock is behind.
    clock_us += step_us;
    entry.now_us = entry.index % 5 == 4 ? clock_us - 3 * step_us : clock_us;
    entry.index += 1;
    const auto expected = rules.apply(entry);
    const auto replies = ledger.apply(entry);
    for (std::size_t i = 0; i < expected.size() && wrong.empty(); ++i) {
      const std::string text =
          i < replies.size() ? disagreement(replies[i], expected[i]) : "a reply is missing";
      if (!text.empty()) {
        wrong = "entry " + std::to_string(entry.index) + ", " +
                lottery::command_to_json(entry.commands[i]).dump() + "\n" + text;
      }
      if (reached != nullptr) {
        reached->commands.insert(entry.commands[i].index());
      }
      if (reached != nullptr && expected[i].status >= 400) {
        reached->words.insert(error_word(expected[i].body));
      }
    }
    for (const Change& change : rules.changes()) {
      if (reached != nullptr && change.from) {
        reached->steps.insert(std::string(name(*change.from)) + ">" + std::string(name(change.to)));
      }
    }
    for (const auto& [id, draw] : rules.draws()) {
      if (reached != nullptr) {
        reached->draws.emplace(name(draw.state));
      }
    }
    entry.commands.clear();
    if (file != ":memory:" && entry.index % 100 == 0 && wrong.empty()) {  // as an audit may
      const auto checkpoint = all_rows_of(database);
      wrong = difference_of_books(*checkpoint, ledger, rules);
      rules = ReferenceLedger();
      rules.begin_from(*checkpoint, lottery::request_hash);
    }
  };
  apply();
  for (std::size_t i = 0; i < choices.size() && wrong.empty(); ++i) {
    if (choices[i].kind >= kKinds - 3 && choices[i].kind < kKinds &&
        !sent.empty()) {  // somebody asks again
      entry.commands.push_back(sent[static_cast<std::size_t>(choices[i].a) % sent.size()]);
    } else {
      entry.commands.push_back(interpreter.command(choices[i]));
      sent.push_back(entry.commands.back());
    }
    if (static_cast<int>(entry.commands.size()) >= batch || i + 1 == choices.size()) {
      apply();
      if (choices[i].a % 16 == 0) {
        apply();  // without commands, as when a leader begins
      }
    }
  }
  for (const TableRow& row : rules.rows("jobs")) {
    if (reached != nullptr) {
      reached->jobs.insert(row.at(6));
    }
  }
  return wrong.empty() ? difference_of_books(*all_rows_of(database), ledger, rules) : wrong;
}

RC_GTEST_PROP(Twin, LedgerAndReferenceAgreeOnRepliesAndRows, ()) {
  const auto length = *rc::gen::inRange<std::size_t>(1, 160);
  const auto choices = *rc::gen::container<std::vector<Choice>>(length, any_choice());
  const auto batch = *rc::gen::inRange(1, 4);
  const auto step_us = *rc::gen::element<std::int64_t>(1, 250'000, 1'500'000, 4'000'000);
  const std::string wrong = run(choices, batch, step_us);
  if (!wrong.empty()) {
    RC_FAIL(wrong);
  }
}

// Fixed sequences from a small generator: every step of the saga and every refusal
// must be among them, or the agreement above says less than it seems to.
TEST(Twin, SequencesReachEveryStepAndRefusal) {
  Reached reached;
  std::uint64_t number = 1;
  const auto next = [&](int bound) {
    number = number * 6364136223846793005u + 1442695040888963407u;
    return static_cast<int>((number >> 33) % static_cast<std::uint64_t>(bound));
  };
  for (int round = 0; round < 400; ++round) {
    std::vector<Choice> choices(600);
    for (Choice& choice : choices) {
      choice = {next(round < 200   ? kKinds
                     : round < 300 ? kKindsWithProvider
                     : round < 360 ? kAllKinds
                                   : kAllKinds + kDescribedKinds),
                next(1000), next(1000), next(1000)};
    }
    EXPECT_EQ(run(choices, 1 + next(3), round % 3 == 0 ? 4'000'000 : 400'000, &reached), "");
  }
  EXPECT_EQ(reached.steps,
            (std::set<std::string>{"HELD>CHARGING", "HELD>EXPIRED", "HELD>CONFIRMED",
                                   "CHARGING>CONFIRMED", "CHARGING>HELD", "CHARGING>FAILED",
                                   "CHARGING>ABANDONING", "ABANDONING>REFUNDING",
                                   "ABANDONING>CANCELLED", "REFUNDING>REFUNDED"}));
  EXPECT_EQ(reached.draws, (std::set<std::string>{"OPEN", "CLOSED", "SEALED", "DRAWN", "PUBLISHED",
                                                  "SETTLING", "SETTLED"}));
  EXPECT_EQ(reached.jobs, (std::set<std::string>{"OPEN", "DONE", "POISONED"}));
  std::set<std::string> refusals;
  boost::mp11::mp_for_each<boost::describe::describe_enumerators<lottery::Refusal>>(
      [&](auto refusal) { refusals.insert(refusal.name); });
  EXPECT_EQ(reached.words, refusals);
  EXPECT_EQ(reached.commands.size(), std::variant_size_v<lottery::CommandVariant>)
      << "twin_commands.h makes no command of some type";
}

TEST(Twin, TheyAgreeWithAnArchiveAndFromCheckpoints) {
  std::mt19937 random(1);
  const auto next = [&](int bound) { return static_cast<int>(random() % bound); };
  std::set<std::string> shelves;
  for (int round = 0; round < 90; ++round) {
    std::vector<Choice> choices(1200);
    for (Choice& choice : choices) {
      choice = {next(round < 40   ? kKinds
                     : round < 70 ? kKindsWithProvider
                     : round < 80 ? kAllKinds
                                  : kAllKinds + kDescribedKinds),
                next(1000), next(1000), next(1000)};
    }
    const support::Folder folder;
    ASSERT_EQ(run(choices, 1 + next(3), round % 2 == 0 ? 1'500'000 : 400'000, nullptr,
                  folder.file("books.db")),
              "")
        << round;
    store::Database books({folder.file("books.db"), ""});
    for (store::Query used = books.query("SELECT shelf FROM archive_blocks"); used.step();) {
      shelves.insert(used.text(0));
    }
  }
  EXPECT_EQ(shelves, (std::set<std::string>{"notices", "purchases", "replies"}));
}

}  // namespace
}  // namespace properties
