// A connection to a guest's server that is used by blocking calls. While it waits, it runs the
// world's events itself, so it is only for a branch (branch.h).
//
// Errors everywhere: Unavailable if the connection ends, or nothing moves for 10 virtual seconds.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "simnet/world.h"

namespace rows {

// A user and a database, as a program has named them.
struct Login {
  std::string user = {};
  std::string database = {};
  std::string password = {};
  // What decides which tables PostgreSQL finds: start-up parameters, and later SET statements.
  std::map<std::string, std::string> parameters = {};
  std::vector<std::string> settings = {};
};

class Wire {
 public:
  // Takes the end of a client away from its program, and drops the answers that it has not read.
  // REQUIRES: the branch has held the input of its server.
  static Wire take_over(simnet::World& world, simnet::EndId end);
  static Wire connect(simnet::Host& from, const simnet::Host& to, std::uint16_t port);

  void send(std::string_view bytes);
  std::string take(std::size_t size);
  std::string take_line();  // without its CRLF

 private:
  Wire(simnet::World& world, simnet::TcpEndPtr end) : world_(&world), end_(std::move(end)) {}
  void wait_until(const std::function<bool()>& is_done);
  void receive();

  simnet::World* world_;
  simnet::TcpEndPtr end_;
  std::string received_;
  std::size_t taken_ = 0;  // of these
};

}  // namespace rows
