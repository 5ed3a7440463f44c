// The statements that one connection has prepared, by their names.
#pragma once

#include <map>
#include <string>

#include "simnet/calls/decoder.h"

namespace calls {

// `Prepared::size()` says roughly how many bytes one takes.
template <class Prepared>
class PreparedStatements {
 public:
  // Errors: Undecodable beyond kPendingLimit statements, or 64 MiB.
  void set(const std::string& name, Prepared statement) {
    constexpr std::size_t kLimit_bytes = std::size_t{64} << 20;
    erase(name);
    bytes_ += name.size() + statement.size();
    if (statements_.size() >= kPendingLimit || bytes_ > kLimit_bytes) {
      throw Undecodable();
    }
    statements_.emplace(name, std::move(statement));
  }

  void erase(const std::string& name) {
    if (const auto found = statements_.find(name); found != statements_.end()) {
      bytes_ -= name.size() + found->second.size();
      statements_.erase(found);
    }
  }

  // Null if there is none. Valid until that name is set or erased.
  Prepared* find(const std::string& name) {
    const auto found = statements_.find(name);
    return found == statements_.end() ? nullptr : &found->second;
  }

 private:
  std::map<std::string, Prepared> statements_;
  std::size_t bytes_ = 0;
};

}  // namespace calls
