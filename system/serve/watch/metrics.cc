#include "system/serve/watch/metrics.h"

#include <algorithm>
#include <chrono>
#include <filesystem>

#include "system/lottery/protocol/events.h"

namespace serve {
namespace {

namespace fs = std::filesystem;

std::uint64_t bytes_in(const std::string& folder) {
  std::uint64_t bytes = 0;
  std::error_code error;
  for (auto it = fs::recursive_directory_iterator(folder, error); !error && it != fs::end(it);
       it.increment(error)) {
    std::error_code gone;
    const std::uint64_t size = it->is_regular_file(gone) ? it->file_size(gone) : 0;
    bytes += gone ? 0 : size;
  }
  return bytes;
}

std::string head(const char* name, const char* type, const char* help) {
  return std::string("# HELP ") + name + " " + help + "\n# TYPE " + name + " " + type + "\n";
}

// `labels`: without braces; may be empty.
template <class Value>
std::string sample(const std::string& name, const std::string& labels, Value value) {
  return name + (labels.empty() ? " " : "{" + labels + "} ") + std::to_string(value) + "\n";
}

}  // namespace

std::function<void(int status)> Metrics::begin_request(std::string_view kind) {
  const std::lock_guard lock(mutex_);
  ++under_way_;
  return [this, kind = std::string(kind), begin = std::chrono::steady_clock::now()](int status) {
    const std::int64_t took_us =
        (std::chrono::steady_clock::now() - begin) / std::chrono::microseconds(1);
    const std::lock_guard again(mutex_);
    --under_way_;
    Requests& requests = requests_[kind];
    ++requests.by_status[status];
    requests.took_us += took_us;
    for (std::size_t i = 0; i < kBuckets_ms.size(); ++i) {
      requests.within[i] += took_us <= kBuckets_ms[i] * 1000 ? 1 : 0;
    }
  };
}

std::string Metrics::text_of_requests() const {
  const std::string seconds = "drawproof_request_seconds";
  std::string counts =
      head("drawproof_requests_total", "counter", "Answers of the website, by kind and status.");
  std::string times =
      head(seconds.c_str(), "histogram", "How long the website has taken for them.");
  for (const auto& [name, requests] : requests_) {
    const std::string kind = "kind=\"" + name + "\"";
    std::uint64_t all = 0;
    for (const auto& [status, count] : requests.by_status) {
      counts += sample("drawproof_requests_total",
                       kind + ",status=\"" + std::to_string(status) + "\"", count);
      all += count;
    }
    for (std::size_t i = 0; i < kBuckets_ms.size(); ++i) {
      const std::string bound = rpc::Json(static_cast<double>(kBuckets_ms[i]) / 1000).dump();
      times += sample(seconds + "_bucket", kind + ",le=\"" + bound + "\"", requests.within[i]);
    }
    times += sample(seconds + "_bucket", kind + ",le=\"+Inf\"", all) +
             sample(seconds + "_sum", kind, static_cast<double>(requests.took_us) / 1e6) +
             sample(seconds + "_count", kind, all);
  }
  return counts + times +
         head("drawproof_requests_under_way", "gauge", "Requests that the website is working on.") +
         sample("drawproof_requests_under_way", "", under_way_);
}

std::string metrics_of(const Overview& overview, const Verdict& verdict) {
  std::string text =
      head("drawproof_can_buy", "gauge", "1 while people can buy.") +
      sample("drawproof_can_buy", "", verdict.can_buy ? 1 : 0) +
      head("drawproof_problems", "gauge", "What the operators' page complains of, by kind.");
  std::map<std::string, int> problems;
  for (const Problem& problem : verdict.problems) {
    ++problems[problem.kind];
  }
  for (const auto& [kind, count] : problems) {
    text += sample("drawproof_problems", "kind=\"" + kind + "\"", count);
  }
  text += head("drawproof_purchases", "gauge", "Purchases of all time, by state.");
  for (const lottery::StateCount& count : overview.purchases) {
    text += sample("drawproof_purchases", "state=\"" + count.state + "\"", count.purchases);
  }
  text += head("drawproof_money_cents", "gauge", "The money in some accounts of the ledger.");
  for (const lottery::FiguresView& it : overview.figures) {
    for (const auto& [account, amount] : {std::pair("house", it.house),
                                          {"at_bank", it.at_bank},
                                          {"fees", it.fees},
                                          {"disputed", it.disputed}}) {
      text += sample("drawproof_money_cents", std::string("account=\"") + account + "\"", amount);
    }
  }
  return text;
}

void Metrics::count(std::string_view server, const env::EventRef& event) {
  const std::lock_guard lock(mutex_);
  auto at = events_.find(server);
  if (at == events_.end()) {
    at = events_.try_emplace(std::string(server)).first;
  }
  const auto counted = at->second.find(event.name());
  if (counted == at->second.end()) {
    at->second.emplace(event.name(), 1);
  } else {
    ++counted->second;
  }
  if (const auto* applied = event.as<lottery::EntryApplied>()) {
    applied_ = std::max(applied_, applied->index);
  }
}

DiskUse Metrics::disk() const {
  std::error_code error;
  const fs::space_info space = fs::space(folder_, error);
  return {bytes_in(folder_), error ? 0 : space.available};
}

std::string Metrics::text() const {
  const DiskUse use = disk();
  const std::lock_guard lock(mutex_);
  std::string text =
      head("drawproof_ledger_entries", "gauge", "Entries of the log that the ledger has applied.") +
      "drawproof_ledger_entries " + std::to_string(applied_) + "\n" +
      head("drawproof_data_bytes", "gauge", "Size of the data folder.") + "drawproof_data_bytes " +
      std::to_string(use.data_bytes) + "\n" +
      head("drawproof_free_bytes", "gauge", "Room left on the disk that holds the data.") +
      "drawproof_free_bytes " + std::to_string(use.free_bytes) + "\n" +
      head("drawproof_events_total", "counter", "Events since the start, by server and name.");
  for (const auto& [server, events] : events_) {
    for (const auto& [event, count] : events) {
      text += "drawproof_events_total{server=\"" + server + "\",event=\"" + event + "\"} " +
              std::to_string(count) + "\n";
    }
  }
  return text + text_of_requests();
}

}  // namespace serve
