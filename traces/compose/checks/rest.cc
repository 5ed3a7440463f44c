#include "traces/compose/checks/rest.h"

#include <algorithm>
#include <utility>

#include "traces/calls/bytes.h"
#include "traces/compose/checks/reader.h"

namespace compose {

Rest::Rest(simnet::World& world, const Project& project, const BankRecords& records,
           const std::vector<calls::Call>& calls)
    : world_(world), project_(project), records_(records), calls_(calls) {
  for (const std::vector<RowQuery>* const queries : {&project.checks, &project.tables}) {
    for (const RowQuery& query : *queries) {
      for (const std::string& table : tables_of(query)) {
        named_.insert(calls::lower_case(table));
      }
    }
  }
}

void Rest::begin(simnet::Time quiet_since) {
  has_begun_ = true;
  active_at_ = std::max(active_at_, quiet_since);
}

bool Rest::is_heartbeat(const rows::Commit& commit) {
  constexpr int kBeats = 3;
  const bool is_named = std::ranges::any_of(commit.tables, [this](const std::string& table) {
    return named_.contains(calls::lower_case(table));
  });
  return has_begun_ && !is_named && commit.first_write != calls::kNone &&
         ++repetitions_[calls_[commit.first_write].request.operation] > kBeats;
}

void Rest::update(const std::vector<rows::Commit>& commits) {
  commits_ += commits.size();
  for (const rows::Commit& commit : commits) {
    if (!is_heartbeat(commit)) {
      active_at_ = world_.now();
      activity_ = "writes to " + (commit.tables.empty() ? world_.host(commit.host).name()
                                                        : *commit.tables.begin());
    }
  }
  if (std::exchange(movements_, records_.changes()) != records_.changes()) {
    active_at_ = world_.now();
    activity_ = "payments";
  }
}

std::string Rest::obstacle() const {
  return records_.has_undelivered_events() ? "events that the bank cannot deliver" : activity_;
}

}  // namespace compose
