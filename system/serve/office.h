// Somebody who asks the servers of a running lottery, and waits for the answers.
#pragma once

#include <functional>

#include "system/real/loop.h"
#include "system/real/real_env.h"
#include "system/serve/plan.h"

namespace serve {

// The name of the operators' host, and in their certificate.
inline constexpr const char* kOffice = "operators";

class Office {
 public:
  // Of a cluster, with the operators' certificate. Errors: StartError.
  explicit Office(Plan cluster);
  // Of a lottery in one process on this machine, which offers only backups and the desk of staff.
  // `data`: its folder. Errors: StartError.
  explicit Office(const std::string& data);
  ~Office() { io_.end(); }
  Office(const Office&) = delete;
  Office& operator=(const Office&) = delete;

  // Runs `work` to its end.
  void wait_for(std::function<env::awaitable<void>()> work);

  const Plan& plan() const { return plan_; }
  const std::string& data() const { return data_; }  // empty for a cluster
  env::Env& env() { return env_; }

 private:
  const Plan plan_;
  const std::string data_;
  real::Loop io_;
  real::Network network_;
  real::RealEnv env_{io_, network_, {kOffice, ".", {}, [this](std::string_view) { io_.stop(); }}};
};

// The socket at which a server of a lottery in one process offers backups, or its desk.
inline std::string hatch_of(const std::string& data, const std::string& server) {
  return data + "/" + server + ".socket";
}

}  // namespace serve
