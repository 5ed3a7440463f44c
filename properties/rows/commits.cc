#include "properties/rows/commits.h"

#include <algorithm>
#include <array>
#include <utility>

#include "properties/rows/sqlite.h"
#include "simnet/calls/bytes.h"
#include "simnet/calls/sql_effects.h"

namespace rows {
namespace {

// Such as a function, a procedure or a script.
bool may_write_anything(const calls::Call& call) {
  if (call.protocol == calls::Protocol::redis) {
    return call.request.operation.starts_with("EVAL") ||
           call.request.operation.starts_with("FCALL");
  }
  const std::string& operation = call.request.operation;
  // Workers poll with these.
  constexpr std::array kLockFunctions{"advisory_", "get_lock(", "release_lock("};
  const bool is_lock = call.request.reads.empty() && call.request.writes.empty() &&
                       std::ranges::any_of(kLockFunctions, [&](const char* name) {
                         return calls::lower_case(operation).find(name) != std::string::npos;
                       });
  if (is_lock || operation == "connect" || operation == "ping" ||
      operation.starts_with("prepare ")) {
    return false;
  }
  const auto dialect =
      call.protocol == calls::Protocol::mysql ? calls::Dialect::mysql : calls::Dialect::postgres;
  return std::ranges::count(sql_effects(call.request, dialect), calls::SqlEffect::Kind::anything,
                            &calls::SqlEffect::kind) > 0;
}

}  // namespace

Commits::Commits(simnet::World& world, const std::vector<calls::Call>& calls,
                 std::set<simnet::HostId> skipped)
    : world_(world), calls_(calls), skipped_(std::move(skipped)) {
  take_new();
}

void Commits::add_of_servers(std::vector<Commit>& commits) {
  for (; next_call_ < calls_.size(); ++next_call_) {
    const calls::Call& call = calls_[next_call_];
    if (call.is_to_database()) {
      servers_.insert(call.callee);
      latest_calls_[call.connection] = next_call_;
      if (call.committed_us == calls::kNever &&
          (!call.request.writes.empty() || may_write_anything(call))) {
        writes_.push_back(next_call_);
      }
    }
  }
  std::set<std::uint64_t> with_unknown_tables;  // connections
  std::erase_if(writes_, [&](std::size_t index) {
    const calls::Call& call = calls_[index];
    if (!call.answer || call.committed_us == calls::kNever) {
      const std::uint64_t latest = calls_[latest_calls_.at(call.connection)].transaction;
      return call.answer &&
             (call.answer->has_failed || (latest != 0 && latest != call.transaction));
    }
    const bool is_unknown = may_write_anything(call);
    // The count is only that of the last part of a WITH.
    if (call.answer->changed_rows == 0 && !is_unknown &&
        calls::lower_case(call.request.operation.substr(0, 4)) != "with") {
      return true;
    }
    auto commit = std::ranges::find(commits, call.connection, &Commit::connection);
    if (commit == commits.end()) {
      commit = commits.insert(
          commit, {.host = call.callee, .connection = call.connection, .first_write = index});
    }
    commit->tables.insert(call.request.writes.begin(), call.request.writes.end());
    if (call.protocol == calls::Protocol::mysql) {  // which can write the tables that it joins
      commit->tables.insert(call.request.reads.begin(), call.request.reads.end());
    }
    if (is_unknown || call.protocol == calls::Protocol::redis) {
      with_unknown_tables.insert(call.connection);
    }
    return true;
  });
  for (Commit& commit : commits) {
    if (with_unknown_tables.contains(commit.connection)) {
      commit.tables.clear();
    }
  }
}

bool Commits::has_new_version(const simnet::Disk& disk, Files& files) {
  const std::uint64_t activity = disk.stats().calls + disk.epoch();
  if (std::exchange(files.activity, activity) == activity) {
    return false;
  }
  std::uint64_t version = 0;
  for (const std::string& file : sqlite_files(disk)) {
    version += sqlite_version(disk, file);
  }
  return std::exchange(files.version, version) != version;
}

// The disks of servers are not searched, because they have many files.
std::vector<Commit> Commits::take_new() {
  std::vector<Commit> commits;
  if (const std::uint64_t sent = world_.network().statistics().sent;
      std::exchange(packets_, sent) != sent) {
    add_of_servers(commits);
  }
  for (const auto& host : world_.hosts()) {
    const simnet::Disk* const disk = host->used_disk();
    if (disk != nullptr && !servers_.contains(host->id()) && !skipped_.contains(host->id()) &&
        has_new_version(*disk, files_[host->id()])) {
      commits.push_back({.host = host->id()});
    }
  }
  return commits;
}

}  // namespace rows
