#include "properties/lottery/universe/garbled/garbled_replay.h"

#include <algorithm>
#include <functional>

#include "properties/lottery/evidence/reply_difference.h"
#include "properties/lottery/reference/replies.h"
#include "properties/lottery/universe/garbled/garbler.h"
#include "properties/lottery/universe/garbled/origin.h"
#include "properties/lottery/universe/garbled/stray_facts.h"
#include "system/lottery/ledger/ledger_reads.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/rules/ledger_state.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

// What staff, a bank or a provider may say about a payout that has just begun.
lottery::Command about_payout(const std::string& id, std::int64_t amount, std::int64_t since_us,
                              simnet::Random& random) {
  const std::string key = "payout-" + id;
  switch (random.below(4)) {
    case 0:
      return lottery::ReturnPayout{id, "somebody", "a mistake"};
    case 1:
      return lottery::RecordPayout{id, key, "paid"};
    case 2:
      return lottery::RecordSettlement{0, "payout", key, id, amount};
    default:
      return lottery::RecordPayment{key, since_us, "open", "tr_1"};
  }
}

// Each comes in the entry of its withdrawal or a little later, when a worker may have the payout.
void meddle_with_payouts(std::vector<lottery::Entry>& entries, Garbler& garbler,
                         simnet::Random& random) {
  for (std::size_t i = 0; i < entries.size(); ++i) {
    for (std::size_t place = 0; place < entries[i].commands.size(); ++place) {
      const auto* const wish = std::get_if<lottery::Withdraw>(&entries[i].commands[place]);
      if (wish == nullptr) {
        continue;
      }
      lottery::Entry& later = entries[std::min(i + random.below(4), entries.size() - 1)];
      if (later.now_us != 0 && std::ssize(later.commands) < lottery::kMaxCommandsPerEntry) {
        const std::string id = "w" + std::to_string(i + 1) + "." + std::to_string(place);
        lottery::Command remark = about_payout(id, wish->amount, entries[i].now_us, random);
        later.commands.push_back(random.ratio(1, 2) ? remark : garbler.garbled(remark));
      }
    }
  }
}

// Commands are appended to their entries, so those of the log keep the ids that their places give
// them. One that is accepted may make the rest of the log meaningless, so only some classes
// are garbled.
void garble_within(std::vector<lottery::Entry>& entries, Garbler& garbler, simnet::Random& random) {
  constexpr int kCopies = 4;
  constexpr std::size_t kGarbledMax = 40;   // commands of one class
  std::map<std::string, std::size_t> left;  // by class
  for (std::size_t i = 1; i < entries.size(); ++i) {
    for (const lottery::Command& command : std::vector(entries[i].commands)) {
      garbler.learn(command);
      std::size_t& turns =
          left.try_emplace(class_of(command), random.ratio(1, 5) ? kGarbledMax : 0).first->second;
      if (turns == 0 ||
          std::max(std::ssize(entries[i - 1].commands), std::ssize(entries[i].commands)) + kCopies >
              lottery::kMaxCommandsPerEntry) {
        continue;
      }
      --turns;
      for (int copy = 0; copy < kCopies; ++copy) {
        const bool is_early = copy > 0 && entries[i - 1].now_us != 0;
        entries[is_early ? i - 1 : i].commands.push_back(garbler.garbled(command));
      }
    }
  }
}

// Leases and holds run out between these entries, and months pass between the last ones.
void garble_behind(std::vector<lottery::Entry>& entries, Garbler& garbler, simnet::Random& random) {
  constexpr int kEntries = 14;
  constexpr int kCommands = 30;
  std::int64_t now_us = 0;
  for (const lottery::Entry& entry : entries) {
    now_us = std::max(now_us, entry.now_us);
  }
  for (int i = 0; i < kEntries; ++i) {
    lottery::Entry& entry = entries.emplace_back();
    constexpr std::int64_t kYear_us = std::int64_t{365} * 86'400 * 1'000'000;
    now_us += random.between(1, i < 4 ? 1'000'000 : i < 12 ? 150'000'000 : kYear_us);
    entry.now_us = now_us;
    std::generate_n(std::back_inserter(entry.commands), kCommands, [&] { return garbler.any(); });
  }
}

std::vector<lottery::LedgerQuery> queries_of_rows(const lottery::Entry& entry) {
  std::vector<lottery::LedgerQuery> all;
  for (const lottery::Command& command : entry.commands) {
    if (const auto* row = std::get_if<lottery::RecordMovement>(&command)) {
      all.push_back({"unbooked", rpc::encode(lottery::MovementRows{{*row}}), "", "stale", 0,
                     entry.index % 3 / 2});
    }
  }
  return all;
}

// Each kind of read, about the purchases and movements of the entry, a payout and a draw.
std::vector<lottery::LedgerQuery> queries_after(const lottery::Entry& entry,
                                                const ReferenceLedger& state) {
  std::vector<lottery::LedgerQuery> all;
  const auto add = [&](std::initializer_list<const char*> operations, const std::string& id,
                       const std::string& user) {
    for (const char* const operation : operations) {
      all.push_back({operation, id, user, "stale", 0, entry.index % 3 / 2});
    }
  };
  add({"due", "provider", "figures", "states", "parked_jobs", "matters", "log_time"}, "", "");
  for (const Change& change : state.changes()) {
    const Purchase& purchase = state.purchases().at(change.purchase);
    add({"purchase", "confirmation", "money", "under_way", "balance", "conduct"}, purchase.text,
        purchase.user);
    add({"purchase", "confirmation"}, purchase.text, "stranger");
    add({"topic"}, "user:" + purchase.user, "");
  }
  if (!state.payouts().empty()) {
    const Payout& payout = state.payouts().rbegin()->second;
    add({"payout", "money"}, payout.text, entry.index % 3 == 0 ? "stranger" : payout.user);
    add({"history"}, "", payout.user);
  }
  std::ranges::move(queries_of_rows(entry), std::back_inserter(all));
  if (!state.draws().empty()) {
    const std::string& draw =
        std::next(state.draws().begin(), entry.index % std::ssize(state.draws()))->first;
    add({"draw", "result", "tickets", "wins_task"}, draw, "");
  }
  return all;
}

std::string read_difference(const std::vector<lottery::LedgerQuery>& queries,
                            lottery::LedgerState& ledger, const ReferenceLedger& reference) {
  for (const lottery::LedgerQuery& query : queries) {
    const lottery::Reply reply = lottery::read_state(ledger, query, reference.now_us());
    const std::optional<lottery::Reply> right = reference.read(query, reference.now_us());
    if (right && !same_reply(reply, *right)) {
      return "the ledger replies " + reply_difference(reply, *right) + " to the read " +
             query.operation + " " + query.id;
    }
  }
  return {};
}

using AddTo = std::function<void(lottery::Entry&, const ReferenceLedger&)>;

// Empty: there is none.
// `add_to` may add commands to an entry, given the state before it. The rows of the provider among
// them are then also read before they are booked.
std::string noticed_difference(std::vector<lottery::Entry>& entries, std::uint64_t& compared,
                               const AddTo& add_to) {
  store::Database books({":memory:", ""});
  lottery::LedgerState ledger(books);
  ReferenceLedger reference;
  for (lottery::Entry& entry : entries) {
    entry.index = ledger.applied_index() + 1;
    if (add_to && entry.now_us != 0) {
      add_to(entry, reference);
      if (std::string difference = read_difference(queries_of_rows(entry), ledger, reference);
          !difference.empty()) {
        return difference;
      }
    }
    const std::vector<lottery::Reply> replies = ledger.apply(entry);
    const std::vector<lottery::Reply> right = reference.apply(entry);
    for (std::size_t i = 0; i < replies.size(); ++i, ++compared) {
      if (!same_reply(replies[i], right[i])) {
        return "the ledger replies " + reply_difference(replies[i], right[i]) + " to " +
               garbled_text(entry.commands[i]);
      }
    }
    constexpr std::int64_t kEntriesPerRead = 7;
    if (entry.index % kEntriesPerRead != 0) {
      continue;
    }
    if (std::string difference =
            read_difference(queries_after(entry, reference), ledger, reference);
        !difference.empty()) {
      return difference;
    }
  }
  return books_difference(books, reference);
}

// A difference may be noticed long after the command that has made it.
std::string first_difference(std::vector<lottery::Entry>& entries, std::uint64_t& compared,
                             const AddTo& add_to = {}) {
  const std::string noticed = noticed_difference(entries, compared, add_to);
  const std::string origin = noticed.empty() ? "" : origin_of_difference(entries, noticed);
  return origin.empty() ? noticed : noticed + "; the books first differ " + origin;
}

std::vector<lottery::Entry> entries_of(const std::map<std::int64_t, std::string>& log) {
  std::vector<lottery::Entry> entries;
  entries.reserve(log.size());
  for (const auto& [index, payload] : log) {
    entries.push_back(payload.empty() ? lottery::Entry() : lottery::decode_entry(payload));
  }
  return entries;
}

// The facts begin at a random entry, because one that is accepted may make the rest of the log
// meaningless. Minutes pass between the last entries, so that leases and keys run out.
std::string difference_with_stray_facts(std::vector<lottery::Entry> entries, simnet::StreamKey key,
                                        std::uint64_t& compared) {
  constexpr int kEntriesBehind = 40;
  constexpr std::int64_t kFactsPerEntry = 4;
  simnet::Random random(key.child("places"));
  StrayFacts facts(key.child("facts"));
  const auto first = static_cast<std::int64_t>(random.below(entries.size()));
  entries.resize(std::min(entries.size(), static_cast<std::size_t>(first) + random.below(30) + 1));
  std::int64_t now_us = std::ranges::max(entries, {}, &lottery::Entry::now_us).now_us;
  for (int i = 0; i < kEntriesBehind; ++i) {
    now_us += random.between(1, i < kEntriesBehind / 2 ? 100'000 : 20'000'000);
    entries.emplace_back().now_us = now_us;
  }
  return first_difference(entries, compared, [&](lottery::Entry& entry, const auto& state) {
    if (const auto* const report = entry.commands.size() == 1
                                       ? std::get_if<lottery::RecordWins>(entry.commands.data())
                                       : nullptr) {
      entry.commands.insert(entry.commands.begin(), facts.with_mistake(*report));
    }
    while (entry.index > first && std::ssize(entry.commands) < kFactsPerEntry) {
      entry.commands.push_back(facts.about(state));
    }
  });
}

}  // namespace

GarbledReplay replay_garbled(const std::map<std::int64_t, std::string>& log,
                             simnet::StreamKey key) {
  simnet::Random random(key.child("places"));
  Garbler garbler(key.child("values"));
  GarbledReplay result;
  try {
    std::vector<lottery::Entry> entries = entries_of(log);
    if (random.ratio(1, 2)) {  // so that the last commands meet purchases and jobs that are open
      entries.resize(random.below(entries.size() + 1));
    }
    garble_within(entries, garbler, random);
    if (random.ratio(1, 2)) {
      meddle_with_payouts(entries, garbler, random);
    }
    garble_behind(entries, garbler, random);
    result.difference = first_difference(entries, result.commands);
  } catch (const std::exception& error) {
    result.difference = std::string("an entry cannot be applied: ") + error.what();
  }
  return result;
}

GarbledReplay replay_with_stray_facts(const std::map<std::int64_t, std::string>& log,
                                      simnet::StreamKey key) {
  constexpr std::uint64_t kRounds = 6;
  GarbledReplay result = replay_garbled(log, key);
  try {
    const std::vector<lottery::Entry> entries = entries_of(log);
    for (std::uint64_t round = 0; round < kRounds && result.difference.empty() && !log.empty();
         ++round) {
      result.difference = difference_with_stray_facts(entries, key.child(round), result.commands);
    }
  } catch (const std::exception& error) {
    result.difference = std::string("an entry cannot be applied: ") + error.what();
  }
  return result;
}

}  // namespace properties
