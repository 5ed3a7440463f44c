// What a provider of machines can do: the interface that an operator implements for his own. The
// simulation implements it with simulated hosts.
#pragma once

#include <string>

namespace lottery {

class Machines {
 public:
  virtual ~Machines() = default;
  // Starts the machine of this site, and the site's service on it. Nothing happens if it runs.
  virtual void start(const std::string& site) = 0;
  // Asks the service to end (env::Env::on_terminate), and gives the machine back. Nothing happens
  // if it does not run.
  virtual void stop(const std::string& site) = 0;
  // Whether the site's service should run on its machine.
  virtual bool runs(const std::string& site) const = 0;
};

}  // namespace lottery
