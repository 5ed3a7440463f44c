// What users asked a lottery for, what came of it, and how long it took: of people in a simulation,
// or of simulated people who use a lottery that runs for real.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "system/lottery/protocol/events.h"
#include "system/rpc/http.h"

namespace cli {

class Answers {
 public:
  using Times = std::vector<std::int64_t>;  // microseconds

  // A request to `target` was answered; null: it was not.
  void add(const std::string& target, const rpc::HttpResponse* answer, env::Duration took);
  // A user heard what came of something that he wanted. True: a purchase is paid, and that is news.
  // Who presses twice hears it twice.
  bool add(const lottery::ClientReplied& reply);

  std::int64_t requests() const { return requests_; }
  std::int64_t unanswered() const { return unanswered_; }
  // How long each kind of request took, such as "Paying".
  const std::map<std::string, Times>& took() const { return took_us_; }
  // What each user heard, in this order, such as "hold HELD", "pay CONFIRMED".
  const std::map<std::string, std::vector<std::string>>& heard() const { return heard_; }

  void print(double seconds) const;

 private:
  std::map<std::string, Times> took_us_;
  std::map<std::string, std::vector<std::string>> heard_;
  std::map<std::string, std::int64_t> errors_;
  std::set<std::string> paid_;  // purchases
  std::int64_t requests_ = 0;
  std::int64_t unanswered_ = 0;
  std::int64_t failed_ = 0;
};

// In milliseconds: so long took the fastest `percent` of them at most. 0 if there are none.
double within_ms(Answers::Times times, std::size_t percent);

}  // namespace cli
