// What names a call beside its site: the request that it is made for, and for a COMMIT the tables
// that it changes (faults::AtCall). Unlike the number of a call, these stay the same when another
// fault adds retries or idle polls.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "simnet/calls/call.h"

namespace aim {

inline bool is_at_sql_server(const calls::Call& call) {
  return call.protocol == calls::Protocol::postgres || call.protocol == calls::Protocol::mysql;
}

class CallNames {
 public:
  struct Name {
    std::int64_t request = 0;              // 0: it is neither a request of HTTP nor made for one
    std::vector<std::string> writes = {};  // sorted
  };

  // `providers`: hosts that send events on their own. Ownership: both outlive it, and may grow.
  CallNames(const std::vector<calls::Call>& calls, const std::set<std::uint32_t>& providers)
      : calls_(calls), providers_(providers) {}

  // Ask for a call when it is sent, because later its transaction has ended. The result is valid as
  // long as this object.
  const Name& of(std::size_t call);

 private:
  std::int64_t number_of_request(const calls::Request& request);
  std::vector<std::string> tables_committed_by(std::size_t call);

  const std::vector<calls::Call>& calls_;
  const std::set<std::uint32_t>& providers_;
  std::deque<Name> names_;
  std::deque<std::int64_t> own_numbers_;  // of the calls that are requests of HTTP, else 0
  std::map<std::string, std::map<std::uint64_t, std::int64_t>> numbers_;  // by operation and hash
  std::map<std::uint64_t, std::vector<std::size_t>> open_writes_;         // by connection
};

}  // namespace aim
