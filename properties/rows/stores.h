// Finds the databases of a running world, and opens them. A server is known from the calls that it
// has answered, and SQLite from the files on the disks.
//
// Limits: it does not find a server that is only reached with TLS, or from its own machine.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "properties/rows/database.h"
#include "properties/rows/wire.h"
#include "simnet/calls/call.h"

namespace rows {

// A database as one user sees it.
struct Store {
  simnet::HostId host = 0;
  calls::Protocol protocol = calls::Protocol::unknown;
  std::string database = {};  // its name, or the file of SQLite; may be empty

  // Of a server. These are from the connection that has written last, or else from the latest one.
  std::uint16_t port = 0;
  simnet::HostId client = 0;
  Login login = {};
  std::vector<simnet::EndId> idle_connections = {};  // the ends of clients; some may be closed
  bool is_written = false;

  bool is_server() const { return protocol != calls::Protocol::sqlite; }
  // The same in all runs, such as "db" or "db/shop".
  std::string name(simnet::World& world) const;
};

// Servers of SQL come first, then SQLite, then Redis. A server that nobody has written to, such as
// a replica, comes after all others. A proxy, which writes to another server, is left out.
// `skipped`: hosts whose files do not count.
std::vector<Store> find_stores(simnet::World& world, const std::vector<calls::Call>& calls,
                               const std::set<simnet::HostId>& skipped);

// Takes over an idle connection. Without one it logs in as a program has, and tries each of the
// `passwords`. REQUIRES, for a server: in a branch in which it runs. Errors: Unreadable.
std::unique_ptr<Database> open(simnet::World& world, const Store& store,
                               const std::vector<std::string>& passwords);

}  // namespace rows
