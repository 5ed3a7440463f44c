// What a run of a project is judged by beyond the exit codes of its services: the rows of its
// databases, and payments that a fault has doubled. It decides when that happens.
//
// The rows are judged when the system has come to rest (rest.h). A failure is only a finding if it
// lasts until `grace` is nearly over, because a job or a retry may yet repair it.
//
// A run that has an Inquiry answers that instead: one of serial_runs.h or sampling.h, or one of the
// two below. One that is asked for its history is also judged, as without that question.
#pragma once

#include <functional>
#include <optional>

#include "traces/compose/checks/client_requests.h"
#include "traces/compose/checks/deliveries.h"
#include "traces/compose/checks/history_recorder.h"
#include "traces/compose/checks/late_effects.h"
#include "traces/compose/checks/rest.h"
#include "traces/compose/checks/row_judge.h"
#include "traces/compose/checks/serial_gate.h"

namespace compose {

inline constexpr const char* kAskCounts = "counts";    // the answer is counts_of() its BankRecords
inline constexpr const char* kAskHistory = "history";  // it is a rows::History

// What the commits of a run have changed since its clients began.
struct Changes {
  std::set<std::string> tables = {};  // or machines, where the tables are not known
  bool concerns_a_check = false;
  bool has_database = false;  // whose commits would have been seen
  // Those that checks read, and that have never had a row. None if some check reads no such table.
  std::set<std::string> empty_tables = {};
};

class Checks {
 public:
  // `keeps_commits`: for changes(). Ownership: all that is referred to outlives it, and it lives as
  // long as the world runs.
  Checks(trial::Run& run, const Project& project, const BankRecords& records,
         trial::Facilities facilities, bool keeps_commits);
  Checks(const Checks&) = delete;
  Checks& operator=(const Checks&) = delete;
  ~Checks() = default;

  // Call it before each event. Before the clients begin, nothing is judged.
  void between_events(bool have_clients_begun);
  // Call it when the faults and the clients have been over since `quiet_since`. Calls `then` when
  // the rows are judged.
  void judge_rows(simnet::Time quiet_since, std::function<void()> then);
  // Call it at the end of the run.
  void end();

  std::uint64_t seed() const { return facilities_.recipe.seed; }
  bool is_serial_run() const { return gate_.has_value(); }

  const ClientRequests& requests() const { return requests_; }
  std::chrono::seconds linger() const { return linger_; }  // as the recipe has it
  // REQUIRES: no event is under way.
  Changes changes();

  const traces::BlindSpots& blind_spots() const { return blind_spots_; }
  const std::string& error() const { return error_; }  // as in RowJudge::Judgement
  bool lacks_database() const { return !error_.empty() && reader_.stores().empty(); }
  // Of the first violation, if it is one of these checks. Otherwise null, and empty.
  const faults::Json& subject() const { return subject_; }
  const std::string& double_payer() const { return double_payer_; }

 private:
  using RowsOfFiles = std::map<std::pair<simnet::HostId, std::string>, rows::Table>;

  bool is_asked(const char* question) const;
  bool is_judged() const { return facilities_.inquiry == nullptr || is_asked(kAskHistory); }
  bool is_sampled() const;
  bool waits_for_rest() const { return project_.has_row_checks() || is_sampled(); }
  void after_start_up();
  void begin();
  void tick();
  void look_for_late_effects();
  RowsOfFiles rows_of_files();
  std::set<std::string> empty_tables_of_checks(const std::set<std::string>& written);
  bool look(bool is_last);
  void answer_serially();
  faults::Json answer_of_sample();
  void read_first_rows(orders::DatabaseReport& report);
  void fill_in(orders::DatabaseReport& report);
  void report(const RowJudge::Judgement& judgement);
  void judge_payments();

  trial::Run& run_;
  simnet::World& world_;
  const Project& project_;
  const BankRecords& records_;
  const trial::Facilities facilities_;
  const std::vector<calls::Call>& calls_;
  std::set<simnet::HostId> clients_;
  std::optional<Deliveries> deliveries_;  // from when the clients begin
  ClientRequests requests_{world_, calls_, deliveries_, clients_};
  Reader reader_;
  RowJudge judge_;
  Rest rest_;
  bool has_started_up_ = false;
  std::optional<SerialGate> gate_;
  // From when the clients begin.
  std::optional<rows::Commits> commits_;
  std::optional<std::vector<rows::Commit>> kept_commits_;
  RowsOfFiles first_rows_;  // with those
  const std::chrono::seconds linger_;
  std::optional<LateEffects> late_effects_;
  // For kAskHistory. What `reader_` knows decides when the rows are judged, and that must not
  // change.
  std::optional<Reader> history_reader_;
  std::optional<HistoryRecorder> recorder_;
  std::vector<std::int64_t> sqlite_commits_us_;

  enum class Phase : std::uint8_t { running, awaiting_rest, looking, judged };
  Phase phase_ = Phase::running;
  std::function<void()> then_;
  bool is_report_due_ = false;  // Facilities::database_report
  simnet::Time deadline_;
  simnet::Time waits_since_;
  std::uint64_t seen_changes_ = 0;
  std::optional<std::uint64_t> judged_changes_;  // Rest::changes() at the latest look

  traces::BlindSpots blind_spots_;
  std::string error_;
  faults::Json subject_;
  std::string double_payer_;
};

}  // namespace compose
