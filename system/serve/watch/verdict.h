// Whether people can buy, what is wrong, and what to do about it.
#pragma once

#include <boost/describe.hpp>
#include <string>
#include <vector>

#include "system/serve/watch/overview.h"

namespace serve {

struct Problem {
  std::string kind;  // a stable word, for alerts
  std::string what;
  std::string remedy;
  bool stops_sales = false;
};
BOOST_DESCRIBE_STRUCT(Problem, (), (kind, what, remedy, stops_sales))

struct Verdict {
  bool can_buy = false;
  std::int64_t since_us = 0;      // as far as this process has seen
  std::vector<Problem> problems;  // those that stop sales first
};
BOOST_DESCRIBE_STRUCT(Verdict, (), (can_buy, since_us, problems))

// `before`: the verdict of the last look, or an empty one.
Verdict verdict_on(const Overview& overview, const Verdict& before, std::int64_t now_us);

}  // namespace serve
