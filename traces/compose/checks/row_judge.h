// Judges a run by the `checks` and `tables` of its project.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "properties/engine/trace/blind_spot.h"
#include "properties/rows/commits.h"
#include "traces/compose/checks/reader.h"
#include "traces/compose/checks/serial_check.h"

namespace compose {

inline constexpr const char* kChecksCanRun = "the checks can be run";
inline constexpr const char* kDatabaseSurvives = "the database survives the faults";

struct RowFinding {
  std::string property;
  std::string what;  // without secrets
  std::string signature;
  faults::Json subject = {};  // see rows/subject.h
};

// REQUIRES everywhere: no event is under way.
class RowJudge {
 public:
  struct Judgement {
    std::vector<RowFinding> findings = {};
    traces::BlindSpots blind_spots = {};
    // Why a query cannot be run or a database be read, with its place in the file. Empty: all can.
    std::string error = {};
  };

  // Ownership: all outlive it.
  RowJudge(trial::Run& run, const Project& project, const BankRecords& records, Reader& reader,
           const trial::Facilities& facilities)
      : run_(run), project_(project), records_(records), reader_(reader), facilities_(facilities) {}

  // The checks with `always`, as far as these commits or the bank can concern them and they have
  // not failed.
  Judgement after(const std::vector<rows::Commit>& commits);
  // Call it when a database file exists. It is a failure if there is none at the end.
  void note_database_file() { has_had_file_ = true; }
  // Whether the commit can change the result of a check, or a table that is compared.
  bool may_matter(const rows::Commit& commit);
  Judgement of_checks();  // without the tables
  // All checks, and the tables. `read_at_us`: as for judge_serially().
  Judgement at_rest(const std::function<Schedule()>& schedule, std::int64_t read_at_us);
  // For a serial run: the tables to compare. Null: they cannot be read.
  std::optional<rows::Tables> compared_tables() const;

 private:
  bool may_concern(const RowQuery& query, const rows::Commit& commit);
  void note_error(const RowQuery& query, const QueryReply& reply, Judgement& judgement) const;
  void judge_check(const RowQuery& check, const QueryReply& reply, Judgement& judgement) const;
  std::optional<rows::Tables> tables_in(std::span<const QueryReply> replies,
                                        Judgement& judgement) const;
  void judge_tables(const rows::Tables& tables, const SerialVerdict& verdict,
                    Judgement& judgement) const;
  std::string cleaned(const std::string& text) const { return run_.cleaned(text); }

  trial::Run& run_;
  const Project& project_;
  const BankRecords& records_;
  Reader& reader_;
  const trial::Facilities& facilities_;
  std::set<std::string> failed_;         // checks with `always`
  std::set<simnet::HostId> catalogued_;  // machines whose catalog was asked for
  std::uint64_t bank_changes_ = 0;
  bool has_had_file_ = false;
  // Of the latest comparison, which is not made again for the same rows.
  rows::Tables compared_;
  SerialVerdict verdict_;
};

}  // namespace compose
