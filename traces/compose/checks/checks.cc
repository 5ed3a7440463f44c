#include "traces/compose/checks/checks.h"

#include <algorithm>
#include <utility>

#include "properties/engine/observed/record.h"
#include "system/text/text.h"
#include "traces/compose/checks/double_payments.h"
#include "traces/compose/checks/late_jobs.h"
#include "traces/compose/checks/sampling.h"
#include "traces/compose/checks/serial_runs.h"
#include "traces/trial/bank.h"
#include "traces/trial/engine/reference_runs.h"
#include "traces/trial/engine/scenario.h"

namespace compose {
namespace {

constexpr int kRestsToWait = 12;  // then the rows are judged although the system is not at rest
constexpr simnet::Duration kForFinalServices = std::chrono::seconds(30);  // of `grace`

std::chrono::seconds linger_in(const traces::Trace& recipe) {
  const faults::Json::json_pointer member(std::string("/compose/") + kLingerMember);
  const faults::Json given = recipe.scenario.value(member, faults::Json());
  return std::chrono::seconds(given.is_number_unsigned() ? given.get<std::uint32_t>() : 0);
}

}  // namespace

Checks::Checks(trial::Run& run, const Project& project, const BankRecords& records,
               trial::Facilities facilities, bool keeps_commits)
    : run_(run),
      world_(run.world()),
      project_(project),
      records_(records),
      facilities_(std::move(facilities)),
      calls_(facilities_.watch.live().calls()),
      reader_(run, project, records, requests_, facilities_),
      judge_(run, project, records, reader_, facilities_),
      rest_(
          world_, project, records, calls_,
          [this](const rows::Commit& commit) { return is_sampled() || judge_.may_matter(commit); }),
      linger_(linger_in(facilities_.recipe)) {
  if (keeps_commits) {
    kept_commits_.emplace();
  }
  for (const Service& service : project.services) {
    for (const std::string& machine : service.role == Role::client ? service.machines : Words()) {
      clients_.insert(world_.find(machine)->id());
    }
  }
}

// A snapshot of the start-up has none of this, so a run from second 0 must not have it earlier.
void Checks::after_start_up() {
  // A response that ends with its connection has a status too. Checks of rows read it, and so does
  // the first run (`kept_commits_`), which looks for a successful write.
  if (waits_for_rest() || kept_commits_) {
    facilities_.watch.live().complete_answers_at_close();
  }
  if (is_asked(kAskSchedule)) {
    gate_.emplace(world_, facilities_.watch,
                  schedule_from(facilities_.inquiry->question.at(kAskSchedule)),
                  facilities_.inquiry->question.at(kAskWaits), clients_, reader_.banks());
  }
  if (gate_ && is_asked(kAskJobPauses)) {
    const std::vector<JobPause> pauses =
        job_pauses_from(facilities_.inquiry->question.at(kAskJobPauses));
    make_job_pauses(world_, calls_, pauses);
    for (const JobPause& pause : pauses) {
      gate_->expect_job_at(pause.until_us);
    }
  }
}

bool Checks::is_asked(const char* question) const {
  return facilities_.inquiry != nullptr && facilities_.inquiry->question.contains(question);
}

bool Checks::is_sampled() const { return is_asked(kAskSuggestions) || is_asked(kAskResults); }

void Checks::begin() {
  deliveries_.emplace(world_, calls_, facilities_.nemesis);
  if (waits_for_rest() || is_asked(kAskHistory) || kept_commits_) {
    commits_.emplace(world_, calls_, reader_.banks());
  }
  if (kept_commits_) {
    first_rows_ = rows_of_files();
  }
  if (project_.has_row_checks() && !rows::find_stores(world_, {}, reader_.banks()).empty()) {
    judge_.note_database_file();
  }
  if (is_asked(kAskHistory)) {
    recorder_.emplace(world_, calls_,
                      history_reader_.emplace(run_, project_, records_, requests_, facilities_));
  } else if (gate_ && facilities_.inquiry->question.at(kAskSchedule).empty() &&
             !is_asked(kAskResults)) {
    recorder_.emplace(world_, calls_, reader_);
  }
}

void Checks::between_events(bool have_clients_begun) {
  if (!std::exchange(has_started_up_, true)) {
    after_start_up();
  }
  if (orders::DatabaseReport* const report = facilities_.database_report;
      report != nullptr && std::exchange(report->are_first_rows_due, false)) {
    read_first_rows(*report);
  }
  if (is_report_due_) {
    fill_in(*facilities_.database_report);
    is_report_due_ = false;
  }
  if (!deliveries_ && (have_clients_begun || clients_.empty() || phase_ != Phase::running)) {
    begin();
  }
  if (deliveries_) {
    deliveries_->update();
  }
  if (late_effects_) {
    look_for_late_effects();
  }
  if (!commits_) {
    return;
  }
  const std::vector<rows::Commit> commits = commits_->take_new();
  if (kept_commits_) {
    kept_commits_->insert(kept_commits_->end(), commits.begin(), commits.end());
  }
  rest_.update(commits);
  if (recorder_) {
    recorder_->update();
  }
  for (const rows::Commit& commit : commits) {
    if (commit.connection == 0) {
      judge_.note_database_file();
      sqlite_commits_us_.push_back(traces::microseconds(world_.now()));
    }
    if (recorder_ && gate_ && is_sampled() && gate_->beginnings().empty()) {
      recorder_.emplace(world_, calls_, reader_);  // a migration is no part of the sample
    } else if (recorder_ && (!gate_ || is_sampled() || recorder_->history().start.empty())) {
      recorder_->on_commit(commit);
    }
  }
  const bool has_changed = std::exchange(seen_changes_, rest_.changes()) != rest_.changes();
  if (has_changed && is_judged() && (phase_ != Phase::judged || linger_ > std::chrono::seconds())) {
    report(judge_.after(commits));
  }
  if (phase_ == Phase::looking) {
    phase_ = look(world_.now() >= deadline_) ? Phase::judged : Phase::awaiting_rest;
  }
}

void Checks::judge_rows(simnet::Time quiet_since, std::function<void()> then) {
  if (facilities_.database_report != nullptr) {
    then = [this, then = std::move(then)] {
      is_report_due_ = true;
      world_.at(world_.now(), [this, then] {
        if (!is_report_due_) {  // it is still due only in the branch that reads it
          then();
        }
      });
    };
  }
  const faults::Json& scenario = facilities_.recipe.scenario;
  simnet::Time end(trial::lasts(scenario) + trial::calm(scenario));
  if (linger_ > std::chrono::seconds() && is_judged()) {
    const LateEffects::Times times{
        .length = linger_, .grace = project_.grace, .deadline = end - kForFinalServices};
    then = [this, times, then = std::move(then)] { late_effects_.emplace(world_, times, then); };
    end = std::max(world_.now(), end - linger_ - project_.grace);
  }
  if (!waits_for_rest()) {
    then();
    return;
  }
  deadline_ = end - std::min(kForFinalServices, (end - world_.now()) / 2);
  waits_since_ = world_.now();
  phase_ = Phase::awaiting_rest;
  then_ = std::move(then);
  rest_.begin(quiet_since);
  tick();
}

// A look needs a moment between two events, so the next tick comes at once.
void Checks::tick() {
  if (phase_ == Phase::judged) {
    then_();
  }
  if (phase_ != Phase::awaiting_rest) {  // it is still looking only in the branch of that look
    return;
  }
  const simnet::Time now = world_.now();
  const bool is_too_early =
      gate_ && traces::microseconds(now) < facilities_.inquiry->question.at(kAskReadAt);
  const bool has_waited = rest_.has_come() || now >= waits_since_ + (kRestsToWait * project_.rest);
  if (now >= deadline_ || (has_waited && !is_too_early && judged_changes_ != rest_.changes())) {
    phase_ = Phase::looking;
  }
  world_.at(now + std::chrono::seconds(phase_ == Phase::looking ? 0 : 1), [this] { tick(); });
}

// Without faults the tables are those of a serial run, so only the checks are evaluated.
void Checks::look_for_late_effects() {
  RowJudge::Judgement judgement;
  const auto passes = [&] {
    judgement = project_.checks.empty() ? RowJudge::Judgement() : judge_.of_checks();
    return judgement.findings.empty();
  };
  const bool has_failed = late_effects_.value().update(rest_.changes(), passes);
  if (!has_failed) {
    judgement.findings.clear();
  }
  report(judgement);
}

// The rows of all SQLite databases, by machine and table. Reading them needs no copy of the run.
Checks::RowsOfFiles Checks::rows_of_files() {
  RowsOfFiles all;
  for (const rows::Store& file : rows::find_stores(world_, {}, reader_.banks())) {
    for (auto& [name, tables] : reader_.read({file}, {})) {
      for (rows::Table& table : tables) {
        all[{file.host, table.name}] = std::move(table);
      }
    }
  }
  return all;
}

// A commit of SQLite does not show its tables, so those come from a comparison of the rows.
Changes Checks::changes() {
  std::vector<rows::Commit> commits = kept_commits_.value_or(std::vector<rows::Commit>());
  if (std::erase_if(commits, [](const rows::Commit& it) { return it.connection == 0; }) > 0) {
    for (const auto& [place, table] : rows_of_files()) {
      if (table.is_incomplete || table.rows != first_rows_[place].rows) {
        commits.push_back({.host = place.first, .tables = {place.second}});
      }
    }
  }
  Changes found{.has_database = !first_rows_.empty() ||
                                std::ranges::any_of(calls_, &calls::Call::is_to_database)};
  for (const rows::Commit& commit : commits) {
    found.tables.insert(commit.tables.begin(), commit.tables.end());
    if (commit.tables.empty()) {
      found.tables.insert("the database on " + world_.host(commit.host).name());
    }
    found.concerns_a_check = found.concerns_a_check || judge_.may_matter(commit);
  }
  found.empty_tables = empty_tables_of_checks(found.tables);
  return found;
}

std::set<std::string> Checks::empty_tables_of_checks(const std::set<std::string>& written) {
  std::set<std::string> of_all;
  for (RowQuery check : project_.checks) {
    std::set<std::string> names = tables_of(check);
    if (provided_tables_of(check).contains(rows::kChargesTable)) {
      names.insert(rows::kChargesTable);
    }
    std::erase_if(names, [&](const std::string& name) {
      if (written.contains(name)) {
        return true;
      }
      check.sql = "SELECT 1 FROM " + name + " LIMIT 1";
      const QueryReply reply = reader_.ask({check}).front();
      return reply.status != QueryReply::Status::answered || !reply.table.rows.empty();
    });
    if (names.empty()) {
      return {};
    }
    of_all.merge(names);
  }
  return of_all;
}

// Returns whether the rows are judged for good.
bool Checks::look(bool is_last) {
  if (!is_judged()) {
    answer_serially();
    return true;
  }
  const auto schedule = [this] {
    std::set<simnet::HostId> senders = clients_;
    senders.insert(reader_.banks().begin(), reader_.banks().end());
    const Schedule requests =
        deliveries_ ? schedule_of(calls_, *deliveries_, senders, sqlite_commits_us_) : Schedule();
    const auto is_of_client = [this](const Scheduled& it) {
      return clients_.contains(it.name.caller);
    };
    // With the events of a bank alone, the clients' requests would not be serial.
    return std::ranges::any_of(requests, is_of_client) ? requests : Schedule();
  };
  RowJudge::Judgement judgement =
      judge_.at_rest(schedule, traces::microseconds(std::min(rest_.comes_at(), world_.now())));
  const bool has_error = !judgement.error.empty();
  const bool may_change = (has_error ? !run_.is_before_faults() : !judgement.findings.empty());
  if (may_change && !is_last && run_.violations().empty()) {
    judged_changes_ = rest_.changes();
    waits_since_ = world_.now();
    return false;
  }
  if (!rest_.has_come() && judgement.findings.empty()) {
    judgement.blind_spots.insert(
        {.kind = traces::BlindSpot::Kind::no_rest, .subject = run_.cleaned(rest_.obstacle())});
  }
  report(judgement);
  return true;
}

void Checks::answer_serially() {
  if (!gate_) {
    return;
  }
  faults::Json& answer = facilities_.inquiry->answer = faults::Json::object();
  if (is_sampled()) {
    answer = answer_of_sample();
  } else if (const std::optional<rows::Tables> tables = judge_.compared_tables()) {
    answer[kAnswerIsFaithful] = gate_->is_faithful();
    answer[kAnswerWordings] = gate_->wordings();
    answer[kAnswerOvertaken] = gate_->overtaken_by_jobs();
    answer[kAnswerAccepted] = gate_->accepted();
    answer[kAnswerRefusals] = gate_->refusals();
    answer[kAnswerTables] = to_json(*tables);
    answer[kAnswerStart] = to_json(recorder_ ? recorder_->history().start : rows::Tables());
  }
  then_ = [this] { run_.finish(); };
}

faults::Json Checks::answer_of_sample() {
  if (is_asked(kAskResults)) {
    return results_of(suggestions_from(facilities_.inquiry->question.at(kAskResults)), reader_);
  }
  if (!recorder_ || !gate_) {  // the clients have never begun
    return {};
  }
  recorder_->finish();
  return to_json(suggestions_of({.run = run_,
                                 .calls = calls_,
                                 .clients = clients_,
                                 .gate = *gate_,
                                 .records = records_,
                                 .reader = reader_},
                                recorder_->history()));
}

void Checks::read_first_rows(orders::DatabaseReport& report) {
  std::vector<rows::Store> servers = reader_.stores();
  std::erase_if(servers, [](const rows::Store& it) {
    return it.protocol != calls::Protocol::postgres && it.protocol != calls::Protocol::mysql;
  });
  const std::map<std::string, rows::Tables> found = reader_.read(servers, {});
  rows::Tables all;
  for (const rows::Store& server : servers) {
    if (const auto tables = found.find(server.name(world_)); tables != found.end()) {
      all.insert(all.end(), tables->second.begin(), tables->second.end());
      report.read_servers.insert(server.host);
    } else if (server.is_written) {
      report.read_servers.clear();
      return;
    }
  }
  report.first_rows = to_json(all);
}

void Checks::fill_in(orders::DatabaseReport& report) {
  if (report.wants_schema) {
    report.schema_facts = to_json(reader_.read_schema_facts());
  }
  if (report.wants_rows) {
    std::vector<rows::Store> written = reader_.stores();
    std::erase_if(written, [](const rows::Store& it) { return it.is_server() && !it.is_written; });
    rows::Tables all;
    for (const auto& [store, tables] : reader_.read(written, {})) {
      all.insert(all.end(), tables.begin(), tables.end());
    }
    report.rows = to_json(all);
  }
}

void Checks::report(const RowJudge::Judgement& judgement) {
  traces::add(blind_spots_, judgement.blind_spots);
  error_ = error_.empty() ? judgement.error : error_;
  for (const RowFinding& finding : judgement.findings) {
    if (run_.violations().empty()) {
      subject_ = finding.subject;
    }
    run_.violated_with_signature(finding.property, finding.what, finding.signature);
  }
}

void Checks::judge_payments() {
  if (!deliveries_ || facilities_.references == nullptr || facilities_.recipe.plan.faults.empty()) {
    return;
  }
  const auto counts = [this] {
    std::optional<faults::Json> answer =
        facilities_.references->ask(without_faults(facilities_.recipe), {{kAskCounts, true}});
    if (!answer) {
      blind_spots_.insert({.kind = traces::BlindSpot::Kind::uncompared_payment});
    }
    return answer;
  };
  if (const auto found = find_double_payment(records_, calls_, *deliveries_, counts)) {
    double_payer_ = world_.host(found->payer).name();
    run_.violated_with_signature(trial::kNobodyPaysTwice, run_.cleaned(found->what),
                                 found->signature);
  }
}

void Checks::end() {
  // `grace` may end before the system has settled.
  if (waits_for_rest() && phase_ != Phase::judged &&
      (phase_ != Phase::running || (run_.violations().empty() && world_.aborts().empty()))) {
    look(true);
  }
  // A later reading may have succeeded, but the run has waited for it, which changes its digest.
  if (!reader_.host_error().empty() && project_.has_row_checks()) {
    blind_spots_.insert(
        {.kind = traces::BlindSpot::Kind::host_problem, .subject = reader_.host_error()});
  }
  if (const auto after = late_effects_ ? late_effects_->cut_short_after() : std::nullopt) {
    blind_spots_.insert({.kind = traces::BlindSpot::Kind::late_effects,
                         .subject = fmt::format("{} s", *after / std::chrono::seconds(1))});
  }
  if (is_asked(kAskCounts)) {
    facilities_.inquiry->answer = counts_of(records_);
  }
  if (is_asked(kAskHistory) && recorder_) {
    recorder_->finish();
    facilities_.inquiry->answer = to_json(recorder_->history());
  }
  if (is_judged() && run_.violations().empty()) {
    judge_payments();
  }
}

}  // namespace compose
