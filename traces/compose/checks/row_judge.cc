#include "traces/compose/checks/row_judge.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "properties/rows/catalog.h"
#include "properties/rows/clients.h"
#include "properties/rows/subject.h"
#include "properties/rows/words.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/compose/checks/anomaly_words.h"
#include "traces/story/call_rows.h"

namespace compose {
namespace {

constexpr std::size_t kRowsOfSubject = 3;

std::string limits_of_reading() {
  return fmt::format("more than {} rows or {} MiB", rows::kRowsLimit,
                     rows::kResultLimit_bytes >> 20U);
}

std::string origin_of_suggestion(const RowQuery& check) {
  return fmt::format(". `init` has suggested this check; edit it in {}, line {}",
                     std::filesystem::path(check.file).filename().string(), check.line);
}

}  // namespace

// The first run has shown that each query can be answered. So if one no longer can, the faults have
// taken a table or the database, unless a limit of drawproof is the cause.
void RowJudge::note_error(const RowQuery& query, const QueryReply& reply,
                          Judgement& judgement) const {
  using enum QueryReply::Status;
  constexpr std::size_t kError_bytes = 400;
  const bool is_refused = reply.status == refused || reply.status == lacks_table;
  const std::string error = traces::shortened(cleaned(reply.error), kError_bytes);
  const bool has_written = reply.error.find("read-only transaction") != std::string::npos;
  const char* const hint = has_written ? "; a check must not write or lock" : "";
  const std::string what = reply.store.empty() ? error
                           : is_refused ? cleaned(reply.store) + " refuses it: " + error + hint
                                        : cleaned(reply.store) + " cannot be read: " + error;
  if (judgement.error.empty()) {
    judgement.error =
        fmt::format("{}: {}: {}", query.place,
                    rows::value_words(query.name, std::bind_front(&RowJudge::cleaned, this)), what);
  }
  if (is_refused) {
    judgement.findings.push_back({.property = kChecksCanRun,
                                  .what = cleaned(query.name) + ": " + what,
                                  .signature = cleaned(query.name)});
  } else if (reply.status == unreadable) {
    judgement.blind_spots.insert({.kind = traces::BlindSpot::Kind::unread_rows, .subject = what});
  } else if (reply.status == unavailable || has_had_file_) {
    judgement.findings.push_back(
        {.property = kDatabaseSurvives,
         .what = reply.status == unavailable
                     ? what
                     : "the SQLite database could be read earlier, and now no file is one",
         .signature = cleaned(reply.store)});
  }
  // Otherwise the faults have kept all requests from the database, so it has nothing to check.
}

void RowJudge::judge_check(const RowQuery& check, const QueryReply& reply,
                           Judgement& judgement) const {
  const rows::Table& result = reply.table;
  if (reply.status != QueryReply::Status::answered) {
    note_error(check, reply, judgement);
    return;
  }
  if (result.rows.empty() && !result.is_incomplete) {
    return;
  }
  const rows::Clean clean = std::bind_front(&RowJudge::cleaned, this);
  const auto shown = std::span(result.rows).first(std::min(result.rows.size(), kRowsOfSubject));
  rows::Subject subject;
  std::ranges::transform(tables_of(check), std::back_inserter(subject.tables), clean);
  Words words;
  for (const rows::Row& row : shown) {
    words.push_back(row_words(result, row, clean));
    subject.add("", result, row, clean);
  }
  const std::size_t count = result.rows.size();
  judgement.findings.push_back(
      {.property = cleaned(check.name),
       .what = fmt::format("the query returns {}{} row{}: {}{}{}",
                           result.is_incomplete ? "more than " : "", count, count == 1 ? "" : "s",
                           fmt::join(words, "; "), count > shown.size() ? "; ..." : "",
                           check.is_suggested ? cleaned(origin_of_suggestion(check)) : ""),
       .signature = "the query returns rows",
       .subject = to_json(subject)});
}

bool RowJudge::may_concern(const RowQuery& query, const rows::Commit& commit) {
  const bool is_of_redis =
      commit.first_write != calls::kNone &&
      facilities_.watch.live().calls()[commit.first_write].protocol == calls::Protocol::redis;
  if (is_of_redis != tables_of(query).contains(rows::kRedisTable)) {
    return false;
  }
  if (commit.tables.empty() || may_read_any_table(query)) {
    return true;
  }
  if (catalogued_.insert(commit.host).second) {
    std::vector<rows::Store> stores = reader_.stores();
    std::erase_if(stores, [&](const rows::Store& it) { return it.host != commit.host; });
    reader_.read(stores, commit.tables);
  }
  const rows::Tables* const catalog = reader_.catalog_of(commit.host);
  return catalog == nullptr || may_change(*catalog, commit.tables, tables_of(query));
}

bool RowJudge::may_matter(const rows::Commit& commit) {
  const auto is_concerned = [&](const RowQuery& query) { return may_concern(query, commit); };
  return std::ranges::any_of(project_.checks, is_concerned) ||
         std::ranges::any_of(project_.tables, is_concerned);
}

RowJudge::Judgement RowJudge::after(const std::vector<rows::Commit>& commits) {
  const bool has_bank_moved =
      std::exchange(bank_changes_, records_.changes()) != records_.changes();
  std::vector<RowQuery> due;
  for (const RowQuery& check : project_.checks) {
    const auto is_concerned = [&](const rows::Commit& it) { return may_concern(check, it); };
    if (check.is_always && !failed_.contains(check.name) &&
        ((has_bank_moved && !provided_tables_of(check).empty()) ||
         std::ranges::any_of(commits, is_concerned))) {
      due.push_back(check);
    }
  }
  Judgement judgement;
  const std::vector<QueryReply> replies =
      due.empty() ? std::vector<QueryReply>() : reader_.ask(due);
  for (std::size_t i = 0; i < due.size(); ++i) {
    const std::size_t before = judgement.findings.size();
    // A migration may yet make the table, and a database may be down while faults last.
    using enum QueryReply::Status;
    if (const auto status = replies[i].status;
        status != lacks_table && status != unavailable && status != no_database) {
      judge_check(due[i], replies[i], judgement);
    }
    if (judgement.findings.size() > before) {
      failed_.insert(due[i].name);
    }
  }
  return judgement;
}

std::optional<rows::Tables> RowJudge::tables_in(std::span<const QueryReply> replies,
                                                Judgement& judgement) const {
  rows::Tables tables;
  for (std::size_t i = 0; i < replies.size(); ++i) {
    const RowQuery& query = project_.tables[i];
    QueryReply reply = replies[i];
    if (reply.status == QueryReply::Status::answered && reply.table.is_incomplete) {
      reply.status = QueryReply::Status::unreadable;
      reply.error = fmt::format("{} has {}; name a query of its rows that matter", query.name,
                                limits_of_reading());
    }
    if (reply.status != QueryReply::Status::answered) {
      note_error(query, reply, judgement);
      return std::nullopt;
    }
    tables.push_back(std::move(reply.table));
    if (!query.sql.empty()) {
      tables.back().name = query.sql;
    }
  }
  tables.push_back(records_.balances());
  return tables;
}

std::optional<rows::Tables> RowJudge::compared_tables() const {
  Judgement ignored;
  return tables_in(reader_.ask(project_.tables), ignored);
}

void RowJudge::judge_tables(const rows::Tables& tables, const SerialVerdict& verdict,
                            Judgement& judgement) const {
  using enum traces::BlindSpot::Kind;
  for (const auto& [table, column] : verdict.ignored) {
    judgement.blind_spots.insert(
        {.kind = ignored_column, .subject = cleaned(table + "." + column)});
  }
  for (const std::string& operation : verdict.refused_with_effect) {
    judgement.blind_spots.insert({.kind = refused_with_effect, .subject = cleaned(operation)});
  }
  if (verdict.kind == SerialVerdict::Kind::undecided) {
    judgement.blind_spots.insert({.kind = undecided_rows});
  }
  if (verdict.kind != SerialVerdict::Kind::wrong) {
    return;
  }
  const rows::Clean clean = std::bind_front(&RowJudge::cleaned, this);
  rows::Subject subject;
  Words words;
  for (const rows::Anomaly& anomaly : verdict.anomalies) {
    const rows::Table& table = tables[anomaly.table];
    const bool is_query =
        anomaly.table < project_.tables.size() && !project_.tables[anomaly.table].sql.empty();
    for (const std::string& name :
         is_query ? tables_of(project_.tables[anomaly.table]) : std::set{table.name}) {
      if (std::ranges::count(subject.tables, cleaned(name)) == 0) {
        subject.tables.push_back(cleaned(name));
      }
    }
    if (words.size() < kRowsOfSubject) {
      words.push_back(words_of(anomaly, verdict.is_mixture, tables, clean));
    }
    if (!anomaly.row.empty() && subject.rows.size() < kRowsOfSubject) {
      subject.add(is_query ? "" : table.name, table, anomaly.row, clean);
    }
  }
  judgement.findings.push_back(
      {.property = kRowsAreSerial,
       .what = fmt::format("{}{}", fmt::join(words, "; "),
                           verdict.anomalies.size() > words.size() ? "; ..." : ""),
       .signature = "the rows differ",
       .subject = to_json(subject)});
}

RowJudge::Judgement RowJudge::of_checks() {
  Judgement judgement;
  const std::vector<QueryReply> replies = reader_.ask(project_.checks);
  for (std::size_t i = 0; i < replies.size(); ++i) {
    judge_check(project_.checks[i], replies[i], judgement);
  }
  return judgement;
}

RowJudge::Judgement RowJudge::at_rest(const std::function<Schedule()>& schedule,
                                      std::int64_t read_at_us) {
  std::vector<RowQuery> queries = project_.checks;
  queries.insert(queries.end(), project_.tables.begin(), project_.tables.end());
  const std::vector<QueryReply> replies = reader_.ask(queries);
  Judgement judgement;
  // After a fault, the other one may be a replica that has taken over.
  for (std::size_t i = 0; i < queries.size() && run_.is_before_faults(); ++i) {
    if (!replies[i].other_store.empty()) {
      judgement.error = cleaned(fmt::format(
          "{}: {}: both {} and {} have its tables; expected one of them as the `database`",
          queries[i].place, queries[i].name, std::min(replies[i].store, replies[i].other_store),
          std::max(replies[i].store, replies[i].other_store)));
      judgement.blind_spots.insert(
          {.kind = traces::BlindSpot::Kind::unread_rows, .subject = judgement.error});
      return judgement;
    }
  }
  for (std::size_t i = 0; i < project_.checks.size(); ++i) {
    if (!failed_.contains(queries[i].name)) {
      judge_check(queries[i], replies[i], judgement);
    }
  }
  if (project_.tables.empty()) {
    return judgement;
  }
  std::optional<rows::Tables> tables =
      tables_in(std::span(replies).subspan(project_.checks.size()), judgement);
  if (!tables || !judgement.findings.empty() || !run_.violations().empty()) {
    return judgement;
  }
  if (*tables != compared_) {
    const Schedule requests = schedule();
    if (requests.empty()) {
      judgement.error = project_.tables.front().place +
                        ": tables: no client has made a request of HTTP without TLS, so there is "
                        "no serial run to compare with; write a check instead";
    }
    verdict_ = judge_serially(project_, facilities_, *tables, requests, read_at_us);
    compared_ = std::move(*tables);
  }
  judge_tables(compared_, verdict_, judgement);
  return judgement;
}

}  // namespace compose
