// How much may come from one address, so that nobody takes the website away from others.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "system/env/time.h"
#include "system/probe/threshold.h"
#include "system/rpc/http.h"

namespace lottery {

// Where the request comes from: an IPv4 address, or the first half of an IPv6 address, which is all
// that one subscriber has. A proxy on this machine, or one of `proxies`, says it in the header
// x-forwarded-for. Empty: from this machine itself.
std::string visitor_address(const rpc::HttpRequest& request,
                            const std::vector<std::string>& proxies = {});

class Allowance {
 public:
  // `most` things in each period of the length `per`.
  Allowance(int most, env::Duration per) : most_(most), per_(per) {}

  // False: the address has used up what it has until the period ends. The empty address has no
  // limit.
  bool take(const std::string& address, env::Instant now);

 private:
  // Remembered; more have no limit.
  static inline const probe::Threshold<std::size_t> kAddresses{"web.addresses", 100'000, {1, 3}};

  struct Used {
    int count = 0;
    env::Instant until{};
  };
  const int most_;
  const env::Duration per_;
  std::map<std::string, Used> used_;
};

}  // namespace lottery
