#include "traces/compose/checks/history_recorder.h"

#include <utility>

#include "properties/engine/trace/trace.h"

namespace compose {

HistoryRecorder::HistoryRecorder(simnet::World& world, const std::vector<calls::Call>& calls,
                                 Reader& reader)
    : world_(world), calls_(calls), reader_(reader), next_call_(calls.size()) {
  read_new_stores();
}

void HistoryRecorder::read(const std::vector<rows::Store>& stores,
                           const std::set<std::string>& written, std::uint64_t connection) {
  if (stores.empty()) {
    return;
  }
  for (auto& [name, tables] : reader_.read(stores, written)) {
    const std::string machine = name.substr(0, name.find('/'));
    known_[name] = world_.find(machine)->incarnation();
    failures_.erase(name);
    history_.add(machine, std::move(tables), traces::microseconds(world_.now()), connection);
  }
}

void HistoryRecorder::read_new_stores() {
  constexpr int kMostTries = 10;
  std::vector<rows::Store> stores = reader_.stores();
  std::erase_if(stores, [this](const rows::Store& it) {
    const auto known = known_.find(it.name(world_));
    return (known != known_.end() && known->second == world_.host(it.host).incarnation()) ||
           failures_[it.name(world_)]++ >= kMostTries;
  });
  read(stores, {}, 0);
}

void HistoryRecorder::update() {
  bool has_news = false;
  for (; next_call_ < calls_.size(); ++next_call_) {
    const calls::Call& call = calls_[next_call_];
    if (call.protocol == calls::Protocol::redis) {
      has_news = redis_connections_.insert(call.connection).second || has_news;
    } else if (call.is_to_database() && call.request.operation == "connect") {
      logins_.push_back(next_call_);
    }
  }
  const auto is_answered = [this](std::size_t call) { return calls_[call].answer.has_value(); };
  if (std::erase_if(logins_, is_answered) > 0 || has_news) {
    read_new_stores();
  }
}

void HistoryRecorder::on_commit(const rows::Commit& commit) {
  constexpr std::size_t kMostReadings = 500;
  if (++readings_ > kMostReadings) {
    history_.is_cut_short = true;
    return;
  }
  std::vector<rows::Store> stores = reader_.stores();
  std::erase_if(stores, [&](const rows::Store& it) {
    return it.host != commit.host || it.is_server() == (commit.connection == 0);
  });
  read(stores, commit.tables, commit.connection);
}

void HistoryRecorder::finish() {
  std::vector<rows::Store> stores = reader_.stores();
  std::erase_if(stores, [](const rows::Store& it) { return !it.is_written; });
  read(stores, {}, 0);
}

}  // namespace compose
