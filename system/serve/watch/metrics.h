// What operators watch: what the servers of this process and its website have done, as text for
// Prometheus (its text format, version 0.0.4). Servers on several threads may count at the same
// time.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <string>

#include "system/env/event.h"
#include "system/serve/watch/verdict.h"

namespace serve {

struct DiskUse {
  std::uint64_t data_bytes = 0;
  std::uint64_t free_bytes = 0;  // on the disk that holds the data
};

class Metrics {
 public:
  // `folder`: of the data, whose size is told.
  explicit Metrics(std::string folder) : folder_(std::move(folder)) {}

  void count(std::string_view server, const env::EventRef& event);
  // A request has come to the website. Call the result with the status of its answer.
  std::function<void(int status)> begin_request(std::string_view kind);
  std::string text() const;
  DiskUse disk() const;

 private:
  const std::string folder_;
  mutable std::mutex mutex_;  // guards what follows
  // How often, by server and name.
  std::map<std::string, std::map<std::string, std::uint64_t, std::less<>>, std::less<>> events_;
  std::int64_t applied_ = 0;  // entries of the ledger
  static constexpr std::array<std::int64_t, 10> kBuckets_ms{5,   10,  25,   50,   100,
                                                            250, 500, 1000, 2500, 5000};
  struct Requests {
    std::map<int, std::uint64_t> by_status;
    std::array<std::uint64_t, kBuckets_ms.size()> within{};
    std::int64_t took_us = 0;
  };
  std::map<std::string, Requests> requests_;  // by kind
  std::int64_t under_way_ = 0;                // requests

  std::string text_of_requests() const;
};

// The same kind of text about the whole lottery.
std::string metrics_of(const Overview& overview, const Verdict& verdict);

}  // namespace serve
