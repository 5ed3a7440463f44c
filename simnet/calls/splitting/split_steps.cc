#include "simnet/calls/splitting/split_steps.h"

#include <algorithm>
#include <utility>

#include "simnet/calls/protocols/mysql_protocol.h"

namespace calls {
namespace {

using Statements = std::span<const StatementFootprint>;

// A text of this size may have been cut.
constexpr std::size_t kLongestSplit_bytes = kStatementLimit_bytes / 2;

// Makes a step of each piece.
class StepPlanner {
 public:
  explicit StepPlanner(Protocol store) : store_(store) {}

  void add_call(std::size_t index, const Call& call, Statements statements,
                const Unanswered::Request& form) {
    call_ = index;
    has_several_ = statements.size() > 1;
    for (std::size_t i = 0; i < statements.size(); ++i) {
      const SqlEffect& effect = statements[i].effect;
      Piece piece{.is_begin = effect.kind == SqlEffect::Kind::begin,
                  .is_last = i + 1 == statements.size()};
      if (form.is_query && (has_several_ || store_ == Protocol::postgres)) {
        piece.kind = Piece::Kind::statement;
        piece.sql = has_several_ ? call.request.text.substr(effect.text_begin, effect.text_size)
                                 : call.request.text;
      }
      add_statement(std::move(piece), statements.subspan(i), has_several_ || !form.ends_batch);
      if (store_ == Protocol::mysql && i + 1 < statements.size()) {
        add_commit(false);
      }
    }
    if (form.ends_batch) {
      add_commit(true);
    }
  }

  SplitSteps take() { return std::move(result_); }

 private:
  // `rest`: from this statement on.
  void add_statement(Piece piece, Statements rest, bool shares_batch) {
    const StatementFootprint& statement = rest.front();
    const SqlEffect& effect = statement.effect;
    Footprint footprint = statement.footprint;
    if (statement.is_in_transaction || effect.kind == SqlEffect::Kind::end) {
      pending_.clear();  // they are in the footprint of the client's COMMIT
      has_pending_write_ = false;
      // The splitter knows better whether a transaction is open.
      piece.delays_commit = store_ == Protocol::postgres && shares_batch && !piece.is_begin &&
                            effect.kind != SqlEffect::Kind::end;
      add(std::move(piece), std::move(footprint));
      return;
    }
    const bool writes = effect.commits == SqlEffect::Commits::at_end;
    // A statement of the proxy would replace the last result. Without autocommit, a SERIALIZABLE
    // read takes locks.
    const bool must_stay_whole = effect.reads_last_result ||
                                 (rest.size() > 1 && rest[1].effect.reads_last_result) ||
                                 (store_ == Protocol::mysql && statement.has_other_isolation &&
                                  effect.kind == SqlEffect::Kind::anything);
    // If it commits inside, only a simple query shows that, by an error.
    result_.hides_steps |=
        effect.is_procedure && piece.kind == Piece::Kind::request && store_ == Protocol::postgres;
    result_.hides_steps |=
        effect.commits == SqlEffect::Commits::inside || (writes && must_stay_whole);
    piece.delays_commit =
        store_ == Protocol::postgres ? writes || shares_batch : writes && !must_stay_whole;
    if (piece.delays_commit) {
      delay_commit(statement, writes, footprint);
    }
    if (shares_batch && statement.has_other_isolation && !footprint.empty()) {
      footprint.push_back({store_, "", Mode::read});  // it may take the snapshot
    }
    add(std::move(piece), std::move(footprint));
  }

  // In the other isolation levels, what a transaction has read decides whether it may commit.
  void delay_commit(const StatementFootprint& statement, bool writes, Footprint& footprint) {
    has_pending_write_ = has_pending_write_ || writes;
    for (Touch& touch : footprint) {
      Touch at_commit = touch;
      if (statement.has_other_isolation || (writes && touch.name.empty())) {
        at_commit.mode = Mode::write;
      } else if (writes && touch.mode == Mode::write) {
        touch.mode = Mode::lock;
        at_commit.mode = Mode::commit;
      } else if (!touch.locks_shared) {
        continue;
      }
      add_touches(pending_, {at_commit});
    }
  }

  void add_commit(bool ends_batch) {
    Footprint footprint = std::exchange(pending_, {});
    add({.kind = Piece::Kind::commit, .is_last = ends_batch},
        std::exchange(has_pending_write_, false) ? std::move(footprint) : Footprint());
  }

  void add(Piece piece, Footprint footprint) {
    result_.steps.push_back({.call = call_,
                             .footprint = std::move(footprint),
                             .pieces = {std::move(piece)},
                             .is_part_of_query = has_several_});
  }

  const Protocol store_;
  SplitSteps result_;
  std::size_t call_ = 0;
  bool has_several_ = false;  // statements in that call
  Footprint pending_;         // of the next commit
  bool has_pending_write_ = false;
};

// A piece that touches nothing follows the previous one at once.
std::vector<SplitStep> joined(const std::vector<SplitStep>& plain,
                              const std::vector<SplitStep>& informed) {
  std::vector<SplitStep> steps;
  bool has_main_piece = false;
  for (std::size_t i = 0; i < plain.size(); ++i) {
    const bool is_main = !plain[i].footprint.empty();
    if (steps.empty() || (is_main && has_main_piece)) {
      steps.emplace_back();
    }
    SplitStep& step = steps.back();
    if (is_main) {
      has_main_piece = true;
      step.call = plain[i].call;
      step.main_piece = step.pieces.size();
      step.is_part_of_query = plain[i].is_part_of_query;
    }
    step.pieces.push_back(plain[i].piece());
    add_touches(step.footprint, informed.at(i).footprint);
  }
  return steps;
}

bool can_split(const Call& call, Statements statements, const Unanswered& state,
               const Unanswered::Request& form) {
  const auto can_stand_alone = [&](const StatementFootprint& it) {
    return it.effect.commits != SqlEffect::Commits::inside &&
           (statements.size() == 1 || it.effect.is_simple);
  };
  // MySQL runs what such a comment says, and it may be a statement of its own.
  const auto has = [&](const char* part) {
    return call.request.text.find(part) != std::string::npos;
  };
  if (call.protocol == Protocol::mysql && has(";") && (has("/*!") || has("/*M!"))) {
    return false;
  }
  const bool may_have_several =
      form.is_query &&
      (call.protocol == Protocol::postgres || (state.capabilities & mysql::kMultiStatements) != 0);
  return !statements.empty() && (statements.size() == 1 || may_have_several) &&
         call.request.text.size() < kLongestSplit_bytes &&
         std::ranges::all_of(statements, can_stand_alone);
}

}  // namespace

SplitSteps split_into_steps(std::span<const std::size_t> together,
                            const std::optional<Unanswered>& state, const std::vector<Call>& calls,
                            Footprints& plain, Footprints& informed) {
  const bool is_known = state && state->requests.size() == together.size();
  bool is_possible = is_known;
  StepPlanner planner(calls[together.front()].protocol);
  StepPlanner informed_planner = planner;
  for (std::size_t i = 0; i < together.size(); ++i) {
    const Call& call = calls[together[i]];
    const Statements statements = plain.statements_of(together[i]);
    const Unanswered::Request form = is_known ? state->requests[i] : Unanswered::Request();
    is_possible = is_possible && can_split(call, statements, *state, form);
    planner.add_call(together[i], call, statements, form);
    informed_planner.add_call(together[i], call, informed.statements_of(together[i]), form);
  }
  SplitSteps split = planner.take();
  split.steps = joined(split.steps, informed_planner.take().steps);
  if (!is_possible || split.steps.size() == 1) {
    split.hides_steps |= split.steps.size() > 1;
    split.steps.clear();
  }
  return split;
}

}  // namespace calls
