// The rules of locks and plans: one live holder, a new and greater token for each grant, and writes
// only under the token of the live holder.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "properties/lottery/reference/moment.h"
#include "properties/lottery/reference/table_rows.h"
#include "system/lottery/protocol/messages.h"

namespace properties {

// The latest grant of a resource, live or not.
struct Lease {
  std::string owner;
  std::int64_t token = 0;
  std::int64_t ttl_us = 0;
  std::int64_t ends_us = 0;  // it is live before this time; 0 once released
};

struct Plan {
  std::int64_t generation = 0;
  std::int64_t token = 0;
  std::string value;
};

class ReferenceLocks {
 public:
  lottery::Reply run(const lottery::AcquireLock& command, const Moment& at);
  lottery::Reply run(const lottery::RenewLock& command, const Moment& at);
  lottery::Reply run(const lottery::ReleaseLock& command);
  lottery::Reply run(const lottery::PutPlan& command, const Moment& at);

  const std::map<std::string, Lease>& leases() const { return leases_; }
  const std::map<std::string, Plan>& plans() const { return plans_; }
  TableRows lock_rows() const;
  TableRows plan_rows() const;

  void begin_from(store::Database& books);  // checkpoint.cc

 private:
  std::map<std::string, Lease> leases_;
  std::map<std::string, Plan> plans_;
};

}  // namespace properties
