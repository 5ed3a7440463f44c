#include "system/lottery/rules/ledger_state.h"

#include <algorithm>

#include "system/lottery/protocol/dispatch.h"
#include "system/lottery/protocol/refusals.h"
#include "system/lottery/rules/schema.h"
#include "system/lottery/rules/tracepoints.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

// The status of a stored reply whose outcome the bank has yet to decide.
constexpr int kUndecided = 202;

// The schema must exist before the members are constructed, because some of them read their tables.
store::Database& with_schema(store::Database& database) {
  create_schema(database);
  return database;
}

}  // namespace

LedgerState::LedgerState(store::Database& database, std::int64_t kept_us)
    : database_(with_schema(database)),
      archive_(database),
      books_(database),
      draws_(database),
      purchases_(database),
      keys_(database, archive_),
      outbox_(database, archive_),
      jobs_(database),
      locks_(database),
      sessions_(database),
      conduct_(sessions_, purchases_),
      payments_(database),
      disputes_(database, books_, outbox_),
      corrections_(database, books_, outbox_, sessions_, conduct_, payments_),
      stock_(books_, draws_),
      sale_(books_, draws_, purchases_, outbox_, jobs_, conduct_),
      prizes_(database, books_, draws_, outbox_, jobs_, conduct_),
      payouts_(database, books_, keys_, outbox_, payments_, disputes_, conduct_),
      draw_rules_(books_, draws_, stock_),
      draw_results_(database, books_, draws_, outbox_, locks_, prizes_),
      saga_(books_, draws_, purchases_, outbox_, stock_, sale_, payments_, conduct_),
      bank_lane_(database, books_, purchases_, keys_, outbox_, sale_, payouts_),
      provider_lane_(books_, purchases_, payments_, disputes_, bank_lane_, payouts_, conduct_),
      movements_(books_, payments_, disputes_, provider_lane_, corrections_),
      old_purchases_(database, archive_, draws_, purchases_),
      retirement_(database, {&old_purchases_, &keys_, &outbox_},
                  database.file().path == ":memory:" ? INT64_MAX : kept_us) {
  durable_index_ = applied_index_ = read_meta(database, "applied_index");
  durable_now_us_ = last_now_us_ = read_meta(database, "last_now_us");
}

std::int64_t LedgerState::applied_index() const { return applied_index_; }

std::int64_t LedgerState::last_now_us() const { return last_now_us_; }

std::vector<Reply> LedgerState::apply(const Entry& entry) {
  if (entry.index != applied_index_ + 1) {
    throw store::Error(SQLITE_MISUSE, "entry " + std::to_string(entry.index) +
                                          " does not follow entry " +
                                          std::to_string(applied_index_));
  }
  if (entry.commands.size() > kMaxCommandsPerEntry) {
    throw store::Error(SQLITE_MISUSE, "entry " + std::to_string(entry.index) +
                                          " holds more commands than there are positions");
  }
  try {
    return carry_out(entry);
  } catch (...) {
    open_.reset();  // which takes everything back since the last commit, as a crash does
    applied_index_ = durable_index_;
    last_now_us_ = durable_now_us_;
    throw;
  }
}

std::vector<Reply> LedgerState::carry_out(const Entry& entry) {
  const std::int64_t now_us =
      entry.now_us < 0 ? -entry.now_us : std::max(entry.now_us, last_now_us_ + 1);
  // Raft's own entries are empty and have no time.
  probe::hit_if<"ledger.leaders_clock_went_back">(!entry.commands.empty() &&
                                                  entry.now_us <= last_now_us_);
  if (!open_) {
    open_.emplace(database_);
  }
  invariant(durable_index_ <= applied_index_, "only what was applied is committed");
  invariant(now_us > 0, "every entry has a time");
  books_.begin();
  draws_.begin();
  keys_.begin();
  retirement_.mark(entry.index, last_now_us_, now_us);
  if (!only_looks_) {
    retirement_.move_some(entry.index, now_us);
  }
  std::vector<Reply> replies;
  replies.reserve(entry.commands.size());
  LogPoint at{entry.index, 0, now_us};
  for (const Command& command : entry.commands) {
    old_purchases_.bring_back_for(command);
    probe::tracepoint(CommandBegan{at.index, at.position});
    replies.push_back(run(command, at));
    probe::tracepoint(CommandEnded{});
    ++at.position;
  }
  invariant(replies.size() == entry.commands.size(), "each command has one reply");
  books_.flush();
  record_progress(database_, entry.index, now_us, purchases_.counts_as_text());
  applied_index_ = entry.index;
  last_now_us_ = now_us;
  if (is_last_of_commit(entry.index) && !only_looks_) {
    commit();
  }
  return replies;
}

void LedgerState::commit() {
  if (open_) {
    archive_.sync();
    open_->commit();
    open_.reset();
    durable_index_ = applied_index_;
    durable_now_us_ = last_now_us_;
  }
}

Reply LedgerState::run(const Command& command, const LogPoint& at) {
  return std::visit(
      [&](const auto& known) {
        if constexpr (requires { saga_.execute(known, at); }) {
          return run_once(known, at, saga_);
        } else if constexpr (requires { payouts_.execute(known, at); }) {
          return run_once(known, at, payouts_);
        } else if constexpr (requires { conduct_.execute(known, at); }) {
          return run_once(known, at, conduct_);
        } else {
          return run_rule(known, at, draw_rules_, draw_results_, saga_, bank_lane_, sessions_,
                          locks_, outbox_, jobs_, prizes_, payouts_, provider_lane_, movements_,
                          disputes_, conduct_, corrections_);
        }
      },
      command);
}

template <class Keyed, class Room>
Reply LedgerState::run_once(const Keyed& command, const LogPoint& at, Room& room) {
  if (command.user.empty() || command.key.empty()) {
    return refuse(Refusal::bad_request);
  }
  const std::string hash = request_hash(command);
  if (const auto row = keys_.find(command.user, command.key); row.has_value()) {
    if (row->request_hash != hash) {
      probe::hit<"ledger.key_met_with_another_request">();
      return refuse(Refusal::key_reused);
    }
    probe::hit_if<"ledger.key_repeated_after_its_end">(row->outcome.reply.status != kUndecided);
    probe::hit_if<"ledger.key_repeated_while_open">(row->outcome.reply.status == kUndecided);
    return reply_in(*row);
  }
  const Outcome outcome = room.execute(command, at);
  invariant(outcome.reply.status >= 200, "a key is stored with a reply");
  keys_.store(command.user, command.key, hash, outcome);
  return outcome.reply;
}

// While the outcome is open, the reply shows the present state of the purchase or payout.
Reply LedgerState::reply_in(const IdempotencyRow& row) {
  if (row.outcome.reply.status != kUndecided) {
    return row.outcome.reply;
  }
  if (const std::optional<PayoutView> view = payout(row.outcome.purchase)) {
    return reply_with(kUndecided, *view);
  }
  const std::optional<PurchaseView> view = purchase(row.outcome.purchase);
  if (!view.has_value()) {
    throw store::Error(SQLITE_CORRUPT, "purchase " + row.outcome.purchase + " is missing");
  }
  return reply_with(kUndecided, *view);
}

std::optional<Reply> LedgerState::reply_to(std::string_view user, std::string_view key) {
  const std::optional<IdempotencyRow> row = keys_.find(user, key);
  return row ? std::optional(reply_in(*row)) : std::nullopt;
}

bool LedgerState::is_open(std::string_view user, std::string_view key) {
  const std::optional<IdempotencyRow> row = keys_.find(user, key);
  return row && row->outcome.reply.status == kUndecided;
}

std::optional<Purchase> LedgerState::any_purchase(std::string_view id) {
  std::optional<Purchase> found = purchases_.find(id);
  if (store::Database* old = found ? nullptr : old_purchases_.look_at(id)) {
    found = PurchaseTable(*old).find(id);
  }
  return found;
}

std::optional<PurchaseView> LedgerState::purchase(std::string_view id) {
  const std::optional<Purchase> found = any_purchase(id);
  if (!found.has_value()) {
    return std::nullopt;
  }
  return view_of(*found);
}

std::optional<DrawView> LedgerState::draw(std::string_view id) {
  const std::optional<Draw> found = draws_.find(id);
  if (!found.has_value()) {
    return std::nullopt;
  }
  return view_of(*found, stock_.available(*found));
}

std::optional<DrawResultView> LedgerState::draw_result(std::string_view id) {
  return draw_results_.find(id);
}

TicketRows LedgerState::tickets(std::string_view draw, std::int64_t after, std::int64_t limit) {
  const std::int64_t first = std::clamp<std::int64_t>(after, 0, INT64_MAX / 2) + 1;
  const std::int64_t last = first + std::clamp<std::int64_t>(limit, 1, kTicketRowsMax) - 1;
  TicketRows found = tickets_in(database_, draw, first, last);
  old_purchases_.add_tickets(draw, first, last, found);
  return found;
}

std::optional<WinsTask> LedgerState::wins_task(std::string_view draw) {
  return prizes_.wins_task(draw);
}

std::int64_t LedgerState::first_not_after_us() { return bank_lane_.first_not_after_us(); }

std::string LedgerState::next_step(std::int64_t now_us) { return draws_.next_step(now_us); }

std::optional<PayoutView> LedgerState::payout(std::string_view id) { return payouts_.find(id); }

BalanceView LedgerState::balance(std::string_view user) { return payouts_.balance(user); }

JobViews LedgerState::parked_jobs() { return jobs_.parked(); }
std::int64_t LedgerState::under_way(std::string_view user) const {
  return purchases_.under_way(user);
}
PurchaseViews LedgerState::under_way_of(std::string_view user) {
  PurchaseViews views;
  for (const Purchase& purchase : purchases_.under_way_of(user)) {
    views.purchases.push_back(view_of(purchase));
  }
  return views;
}
ConductView LedgerState::conduct(std::string_view user) {
  return {conduct_.standing(user), conduct_.rules()};
}
FiguresView LedgerState::figures() {
  const auto in = [this](std::string_view id) {
    const Account account = books_.account(id);
    return account.credits_posted - account.debits_posted;
  };
  FiguresView view{in(kHouseAccount), -in(kSettledAccount), -in(kFeesAccount),
                   -in(kDisputesAccount)};
  view.lacks_verified_users =
      !conduct_.rules().verified_only.empty() && !conduct_.is_anybody_verified();
  return view;
}
StateCounts LedgerState::purchase_counts() { return purchases_.counts(); }

std::optional<SessionView> LedgerState::session(std::string_view id) { return sessions_.find(id); }

std::optional<LockView> LedgerState::lock(std::string_view resource) {
  return locks_.lock(resource);
}

std::optional<PlanView> LedgerState::plan(std::string_view resource) {
  return locks_.plan(resource);
}

OutboxRows LedgerState::outbox(std::int64_t after_sequence, std::int64_t limit) {
  return outbox_.after(after_sequence, limit);
}

OutboxRows LedgerState::topic(std::string_view topic, std::int64_t after_place) {
  return outbox_.of_topic(topic, after_place);
}

bool LedgerState::jobs_due(std::int64_t now_us) { return jobs_.due(now_us); }

bool LedgerState::bank_calls_due(std::int64_t now_us) {
  return !purchases_.due_calls(now_us, 1).empty() || !payouts_.due(now_us, 1).empty();
}

bool LedgerState::holds_due(std::int64_t now_us) {
  return !purchases_.due_holds(now_us, 1).empty();
}

bool LedgerState::draws_due(std::int64_t now_us) { return !draws_.due(now_us, 1).empty(); }

std::int64_t LedgerState::settled_sequence() { return read_meta(database_, "settled_sequence"); }

}  // namespace lottery
