#include "properties/lottery/universe/audit.h"

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <filesystem>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "properties/lottery/evidence/all_rows.h"
#include "properties/lottery/oracle.h"
#include "properties/lottery/universe/final_disk.h"
#include "system/lottery/protocol/correction_messages.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/money.h"
#include "system/lottery/protocol/page_events.h"
#include "system/rpc/binary.h"
#include "system/store/gradual_copy.h"
#include "system/store/read_only_disk.h"

namespace properties {
namespace {

namespace fs = std::filesystem;

// The databases of a lottery, by what they are.
struct Found {
  std::vector<fs::path> replicas;  // folders
  std::optional<fs::path> bank;
  std::optional<fs::path> auditor;
  std::optional<fs::path> provider;  // of `drawproof bank`
};

void look_into(const fs::path& folder, Found& found) {
  if (fs::exists(folder / "books.db") && fs::exists(folder / "log-head")) {
    found.replicas.push_back(folder);
  }
  if (fs::exists(folder / "bank.db")) {
    found.bank = folder / "bank.db";
  }
  if (fs::exists(folder / "payments.db")) {
    found.provider = folder / "payments.db";
  }
  if (fs::exists(folder / "journal.db")) {
    found.auditor = folder / "journal.db";
  }
}

Found find(const std::vector<std::string>& folders) {
  Found found;
  for (const std::string& folder : folders) {
    if (!fs::is_directory(folder)) {
      throw AuditError(folder + ": there is no such folder");
    }
    look_into(folder, found);
    for (const auto& entry : fs::recursive_directory_iterator(folder)) {
      if (entry.is_directory()) {
        look_into(entry.path(), found);
      }
    }
  }
  std::ranges::sort(found.replicas);
  if (found.replicas.empty()) {
    throw AuditError(folders.front() +
                     ": there is no ledger in it (a folder with log-head and books.db)");
  }
  return found;
}

// The number at the end of the server's name: 2 of ledger-2.
std::int64_t node_of(const fs::path& folder) {
  const std::string name = folder.filename().string();
  std::int64_t node = 0;
  const std::size_t begin = name.find_last_not_of("0123456789") + 1;
  std::from_chars(name.data() + begin, name.data() + name.size(), node);
  return node;
}

// Tells the oracle again what happened. The clocks of ledger, bank and users may differ, so the
// order follows from what each has seen of the others.
class Retold {
 public:
  Retold(Oracle& oracle, std::vector<HeardEvent> heard)
      : oracle_(oracle), heard_(std::move(heard)) {
    first_us_ = now_us_ = heard_.empty() ? 0 : heard_.front().at_us;
  }

  void read_bank(const env::DatabaseFile& file) {
    store::Database books(file);
    store::Query rows = books.query(
        "SELECT sequence, kind, key, reference, amount, again FROM journal"
        " ORDER BY sequence");
    while (rows.step()) {
      moved_.push_back({rows.integer(0), rows.text(1), rows.text(2), rows.text(3), rows.integer(4),
                        rows.integer(5)});
      first_moved_.emplace(rows.text(2), rows.integer(0));
    }
    store::Query declined = books.query("SELECT count(*) FROM outcomes WHERE outcome = 'declined'");
    declines_ = declined.step() ? declined.integer(0) : 0;
  }

  std::int64_t declines() const { return declines_; }

  // `books`: of the ledger. The account may have the payments of others, too.
  // Returns the rows that fit no payment.
  std::vector<lottery::BankMoved> read_provider(const env::DatabaseFile& file,
                                                store::Database& books) {
    store::Database account(file);
    std::vector<lottery::BankMoved> unmatched;
    store::Query rows = account.query(
        "SELECT sequence, kind, name, reference, amount, movement, object, since FROM journal"
        " WHERE movement <> '' ORDER BY sequence");
    while (rows.step()) {
      const lottery::BankMoved row{rows.integer(0), rows.text(1),    rows.text(2),
                                   rows.text(3),    rows.integer(4), 0,
                                   rows.text(5),    rows.text(6)};
      // After a restore, a refund may be one that the lost lottery has made.
      if (books
              .query("SELECT 1 FROM payments WHERE key = ?1 AND (since_us = ?2 OR object = ?3)",
                     rows.text(2), rows.integer(7), rows.text(6))
              .step()) {
        provided_.push_back(row);
      } else {
        unmatched.push_back(row);
      }
    }
    store::Query declined = account.query(
        "SELECT count(*) FROM objects WHERE kind = 'event' AND"
        " instr(json, '\"type\":\"payment_intent.payment_failed\"')");
    declines_ += declined.step() ? declined.integer(0) : 0;
    return unmatched;
  }

  void read_auditor(const env::DatabaseFile& file) {
    store::Database journal(file);
    store::Query rows =
        journal.query("SELECT sequence, topic, kind, payload FROM notifications ORDER BY sequence");
    while (rows.step()) {
      kept_.push_back({rows.integer(0), rows.text(1), rows.text(2), rows.text(3)});
    }
  }

  // Takes them out of what is told.
  std::vector<lottery::BankMoved> take_lost_payouts(store::Database& books) {
    const auto is_lost = [&](const lottery::BankMoved& row) {
      return row.kind == "payout" &&
             books
                 .query(
                     "SELECT 1 FROM sessions WHERE user = ?1 AND id = ?2 || ?3 AND data = ?4 "
                     "AND ?3 NOT IN (SELECT id FROM payouts)",
                     lottery::kLedgerItself, lottery::kLostPayoutNote, row.reference,
                     std::to_string(row.amount))
                 .step();
    };
    std::vector<lottery::BankMoved> taken;
    std::ranges::copy_if(moved_, std::back_inserter(taken), is_lost);
    std::erase_if(moved_, is_lost);
    return taken;
  }

  void tell(const FinalReplica& replica) {
    const std::map<std::int64_t, std::int64_t> times = times_of(replica);
    for (const auto& [index, payload] : replica.log) {
      if (index > replica.applied_index) {
        break;  // maybe not committed
      }
      if (index <= oracle_.reference().applied_index()) {
        continue;  // the checkpoint has it
      }
      const lottery::Entry entry =
          payload.empty() ? lottery::Entry() : lottery::decode_entry(payload);
      const std::int64_t entry_us = times.at(index);
      first_us_ = first_us_ == 0 ? entry_us : first_us_;
      tell_users(index);
      if (heard_.empty()) {
        now_us_ = std::max(now_us_, entry_us);
      }
      for (const lottery::Command& command : entry.commands) {
        tell_bank(reported_by(command));
      }
      tell_auditor(acknowledged_in(entry));
      if (index == replica.applied_index) {  // only this one comes with books to compare
        tell_provider();
      }
      const lottery::EntryCommitted committed{index, payload, replica.node};
      observe(committed);
      // As after a crash between the commit and the replies, which nobody has kept.
      lottery::LedgerRecovered applied;
      applied.applied_index = index;
      applied.node = replica.node;
      applied.books = index == replica.applied_index ? replica.books : nullptr;
      observe(applied);
    }
    tell_users(std::numeric_limits<std::int64_t>::max());
    tell_bank(std::numeric_limits<std::int64_t>::max());
    tell_provider();
    tell_auditor(std::numeric_limits<std::int64_t>::max());
  }

  simnet::Time now() const { return simnet::Time(std::chrono::microseconds(now_us_ - first_us_)); }

 private:
  template <class Event>
  void observe(const Event& event) {
    oracle_.observe(now(), env::EventRef::of(event));
  }

  // The row of the bank's journal that must have come before this command; 0: none.
  std::int64_t reported_by(const lottery::Command& command) const {
    const auto row_of = [this](const std::string& key) {
      const auto found = first_moved_.find(key);
      return found == first_moved_.end() ? 0 : found->second;
    };
    return std::visit(
        [&]<class Known>(const Known& known) -> std::int64_t {
          if constexpr (std::is_same_v<Known, lottery::RecordSettlement>) {
            return known.sequence;
          } else if constexpr (requires { known.bank_key; }) {
            return row_of(known.bank_key);
          } else if constexpr (requires { known.refund_key; }) {
            return row_of(known.refund_key);
          }
          return 0;
        },
        command);
  }

  void tell_bank(std::int64_t until) {
    for (; next_moved_ < moved_.size() && moved_[next_moved_].sequence <= until; ++next_moved_) {
      observe(moved_[next_moved_]);
    }
  }

  void tell_provider() {
    for (const lottery::BankMoved& row : std::exchange(provided_, {})) {
      observe(row);
    }
  }

  // The entry that an answer reflects; 0: the event is no answer.
  static std::int64_t entry_of(const HeardEvent& heard) {
    return heard.name == lottery::ClientReplied::kEventName
               ? rpc::unpack<lottery::ClientReplied>(heard.bytes).index
           : heard.name == lottery::ClientSaw::kEventName
               ? rpc::unpack<lottery::ClientSaw>(heard.bytes).index
               : 0;
  }

  // All that happened before a user first saw this entry.
  void tell_users(std::int64_t entry) {
    for (; next_heard_ < heard_.size() && entry_of(heard_[next_heard_]) < entry; ++next_heard_) {
      const HeardEvent& heard = heard_[next_heard_];
      now_us_ = std::max(now_us_, heard.at_us);
      tell_one_of<lottery::ClientStarted, lottery::UserIntent, lottery::WithdrawalAsked,
                  lottery::ClientReplied, lottery::ClientLooked, lottery::ClientSaw,
                  lottery::CartStored, lottery::UserRepeated, lottery::UserDone,
                  lottery::PageStatus, lottery::PageShowedBalance>(heard);
    }
  }

  template <class... Events>
  void tell_one_of(const HeardEvent& heard) {
    (void)((heard.name == Events::kEventName &&
            (observe(rpc::unpack<Events>(heard.bytes)), true)) ||
           ...);
  }

  // When each entry was made. Log time may have been ahead for a while (it is negative where it was
  // set back), but never behind what comes later.
  static std::map<std::int64_t, std::int64_t> times_of(const FinalReplica& replica) {
    std::map<std::int64_t, std::int64_t> times;
    std::int64_t next_us = std::numeric_limits<std::int64_t>::max();
    for (auto it = replica.log.rbegin(); it != replica.log.rend(); ++it) {
      std::int64_t& time_us = times[it->first];  // 0: Raft's own entries do not tell it
      if (!it->second.empty()) {
        next_us = std::min(next_us, std::abs(lottery::decode_entry(it->second).now_us));
        time_us = next_us;
      }
    }
    return times;
  }

  static std::int64_t acknowledged_in(const lottery::Entry& entry) {
    std::int64_t sequence = 0;
    for (const lottery::Command& command : entry.commands) {
      const auto* done = std::get_if<lottery::AckOutbox>(&command);
      sequence = done != nullptr && done->consumer == "auditor" ? done->sequence : sequence;
    }
    return sequence;
  }

  void tell_auditor(std::int64_t until) {
    for (; next_kept_ < kept_.size() && kept_[next_kept_].sequence <= until; ++next_kept_) {
      observe(kept_[next_kept_]);
    }
  }

  Oracle& oracle_;
  std::vector<lottery::BankMoved> moved_;
  std::vector<lottery::BankMoved> provided_;
  std::map<std::string, std::int64_t> first_moved_;  // sequence numbers, by key
  std::int64_t declines_ = 0;
  std::size_t next_moved_ = 0;
  std::vector<HeardEvent> heard_;
  std::size_t next_heard_ = 0;
  std::vector<lottery::NotificationKept> kept_;
  std::size_t next_kept_ = 0;
  std::int64_t first_us_ = 0;
  std::int64_t now_us_ = 0;  // by the clock of the users; without them, by the log
};

// A replica that was added later has no entries from before that. Others have.
void complete_log_of(FinalReplica& replica, const std::vector<FinalReplica>& others) {
  for (const FinalReplica& other : others) {
    const bool reaches = !other.log.empty() && other.log.rbegin()->first + 1 >= replica.log_first;
    if (reaches && other.log_first < replica.log_first) {
      replica.log.insert(other.log.begin(), other.log.lower_bound(replica.log_first));
      replica.log_first = other.log_first;
    }
  }
}

void begin_from(const std::string& file, const store::ReadOnlyDisk& disk, Oracle& oracle) {
  if (!fs::is_regular_file(file) || fs::is_empty(file)) {
    throw AuditError(file + ": there is no such checkpoint, or it is empty");
  }
  try {
    store::Database books(disk.file(file));
    oracle.begin_from(*all_rows_of(books), lottery::request_hash);
  } catch (const std::exception& error) {
    throw AuditError(
        file +
        ": expected a file of --save-checkpoint, or the books.db of a ledger: " + error.what());
  }
}

void save_checkpoint(store::Database& books, const std::string& file) {
  const env::DatabaseFile part{file + ".part", "unix"};
  try {
    constexpr int kAllPages = -1;
    store::GradualCopy(books, part).go_on(kAllPages);
    store::PlainFile(part).sync();
    fs::rename(part.path, file);
  } catch (const std::exception& error) {
    std::error_code none;
    fs::remove(part.path, none);
    throw AuditError(file + ": the checkpoint cannot be written: " + error.what());
  }
}

// An entry that only some ledgers have may be replaced yet.
void require_same_end(const FinalState& final, const std::string& file) {
  const std::int64_t last = final.furthest().applied_index;
  for (const FinalReplica& replica : final.replicas) {
    if (replica.applied_index != last) {
      throw AuditError(file + ": the checkpoint is not saved, because not all ledgers have entry " +
                       std::to_string(last) + ". Start the ledgers alone, and end them together");
    }
  }
}

// `trusted`: the entry of the checkpoint; 0: there is none.
void require_log_after(std::int64_t trusted, const FinalReplica& replica, const fs::path& folder) {
  if (replica.log_first > trusted + 1) {
    throw AuditError((folder / "log-1").string() + ": the log begins with entry " +
                     std::to_string(replica.log_first) + ", and is needed from entry " +
                     std::to_string(trusted + 1) +
                     " on. Put the files log-past-N back, or name later books with --checkpoint");
  }
  if (replica.applied_index < trusted) {
    throw AuditError(
        folder.string() + ": it ends with entry " + std::to_string(replica.applied_index) +
        ", so it is older than the checkpoint, which has entry " + std::to_string(trusted));
  }
}

// Those that the ledger has seen, and those that only the provider knows. What staff have settled
// is in the books.
void note_unmatched(const std::vector<lottery::BankMoved>& of_provider, store::Database& books,
                    Audit& audit) {
  const auto note = [&audit](const std::string& movement, const std::string& kind,
                             std::int64_t amount) {
    audit.unmatched[movement] = kind + " of " + lottery::money(amount);
  };
  // An unfunded payout waits for staff among them, but no money has moved.
  for (store::Query row = books.query("SELECT movement, kind, amount FROM strays WHERE kind <> ?1",
                                      lottery::kUnfundedPayout);
       row.step();) {
    note(row.text(0), row.text(1), row.integer(2));
  }
  for (const lottery::BankMoved& row : of_provider) {
    if (!books
             .query("SELECT 1 FROM sessions WHERE user = ?1 AND id = ?2 || ?3",
                    lottery::kLedgerItself, lottery::kSettledNote, row.movement)
             .step()) {
      note(row.movement, row.kind, row.amount);
      audit.report.tally.charges += row.kind == "charge" ? 1 : 0;
      audit.report.tally.refunds += row.kind == "refund" ? 1 : 0;
    }
  }
}

// Such money is still in a balance, or has been paid out of it again.
void judge_unbooked_payouts(Audit& audit) {
  if (audit.corrected.awaits_confirmation) {
    return;
  }
  PropertyResult& once = *std::ranges::find(audit.report.properties, "S31", &PropertyResult::id);
  for (const std::string& payout : audit.corrected.unbooked_payouts) {
    once.violations.push_back({once.id, audit.report.end,
                               "the payout " + payout +
                                   " was lost in a restore and taken from no balance, so it is "
                                   "paid twice. `drawproof payments settle` books it"});
    once.checks += 1;
    once.applies = true;
    audit.report.verdict = Verdict::safety_violated;
  }
}

}  // namespace

Audit audit(const std::vector<std::string>& folders, std::vector<HeardEvent> heard,
            const AuditCheckpoints& checkpoints) {
  const Found found = find(folders);
  const store::ReadOnlyDisk read_only;
  Oracle oracle;
  if (!checkpoints.from.empty()) {
    begin_from(checkpoints.from, read_only, oracle);
  }
  const std::int64_t trusted = oracle.reference().applied_index();
  Retold retold(oracle, std::move(heard));
  if (found.bank) {
    retold.read_bank(read_only.file(*found.bank));
  }
  if (found.auditor) {
    retold.read_auditor(read_only.file(*found.auditor));
  }
  std::vector<std::unique_ptr<FinalDisk>> disks;
  FinalState final;
  for (const fs::path& folder : found.replicas) {
    disks.push_back(
        std::make_unique<FinalDisk>(node_of(folder), folder.string(), read_only.file(folder).vfs));
  }
  // The log from which a leader would be elected. If a majority of the disks is here, it has every
  // committed entry.
  const auto& leading = *std::ranges::max_element(
      disks, {}, [](const std::unique_ptr<FinalDisk>& disk) { return disk->last(); });
  for (const auto& disk : disks) {
    final.replicas.push_back(disk->state_shared_with(*leading));
    final.replicas.back().durable_index.reset();
    final.replicas.back().books = disk->all_rows();
  }
  const FinalReplica& furthest = final.furthest();
  complete_log_of(final.replicas.at(static_cast<std::size_t>(&furthest - final.replicas.data())),
                  final.replicas);
  require_log_after(trusted, furthest, found.replicas.front());
  Audit result;
  result.lost_payouts = retold.take_lost_payouts(*furthest.books);
  result.uses_provider = furthest.books->query("SELECT 1 FROM provider").step();
  result.provider = found.provider.has_value();
  std::vector<lottery::BankMoved> unmatched;
  if (found.provider) {
    unmatched = retold.read_provider(read_only.file(*found.provider), *furthest.books);
  } else {
    oracle.miss_provider();
  }
  retold.tell(furthest);
  final.at = retold.now();
  oracle.finish(final);

  result.entries = furthest.applied_index;
  result.trusted = trusted;
  result.replicas = found.replicas.size();
  result.bank = found.bank.has_value();
  result.auditor = found.auditor.has_value();
  result.draws = read_draw_records(*furthest.books);
  result.report.end = retold.now();
  result.report.tally = oracle.tally();
  result.report.tally.declines = retold.declines();
  note_unmatched(unmatched, *furthest.books, result);
  result.corrected = read_corrected(*furthest.books);
  for (const auto& property : oracle.properties()) {
    result.report.properties.push_back({std::string(property->id()),
                                        std::string(property->statement()), property->checks(),
                                        property->violations(), property->checks() > 0});
    if (!property->holds()) {
      result.report.verdict = Verdict::safety_violated;
    }
  }
  judge_unbooked_payouts(result);
  if (!checkpoints.save.empty() && result.report.verdict == Verdict::holds) {
    require_same_end(final, checkpoints.save);
    save_checkpoint(*furthest.books, checkpoints.save);
  }
  return result;
}

}  // namespace properties
