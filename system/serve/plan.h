// Which servers a lottery has, which of them run in this process, and how it reaches the others.
//
// A lottery in several processes is described by a file (docs/lottery/run-a-cluster.md) that all of
// them read, and by a folder of keys: `authority.pem`; for each server NAME its certificate
// `NAME.pem` and its key `NAME.key`; and `secrets.json`, with all secrets or with those of one
// role.
#pragma once

#include <boost/describe.hpp>
#include <map>
#include <string>
#include <vector>

#include "system/lottery/deployment/sites.h"
#include "system/real/network.h"
#include "system/serve/data_folder.h"

namespace serve {

struct Plan {
  std::vector<lottery::Site> sites;          // all of the lottery
  std::vector<std::string> here;             // the names of those that run in this process
  std::map<std::string, real::Place> gates;  // by name; empty: all run here
  std::string keys;                          // the folder; empty: all run here
  std::int64_t requests_per_server = 0;      // Deployment::requests_per_server
  Secrets secrets;
};

// A row of the file. Members that do not apply can be left out.
struct ClusterSite {
  std::string name;  // of the server, and in its certificate
  std::string role;  // a folder of system/lottery: edge, app, ledger, ...
  std::string region = "centre";
  std::string address;  // where the other servers reach it: a name or an IP address, and a port
  std::int64_t replica = 0;  // ledger: its number. The number of a lost replica is never used again
  bool learner = false;      // ledger: never votes
  bool joins_later = false;  // ledger: `drawproof cluster add` makes it a member
  bool spare = false;        // app: runs while the load needs it
};
BOOST_DESCRIBE_STRUCT(ClusterSite, (),
                      (name, role, region, address, replica, learner, joins_later, spare))

struct ClusterFile {
  std::int64_t format = 1;
  // How many requests per second an app server is planned for; 0: spare ones are never used.
  std::int64_t requests_per_server = 0;
  std::vector<ClusterSite> sites;
};
BOOST_DESCRIBE_STRUCT(ClusterFile, (), (format, requests_per_server, sites))

// The files by which a server of a cluster, or the operators, show who they are.
inline real::Identity identity_of(const Plan& plan, const std::string& host) {
  return {plan.keys + "/" + host + ".pem", plan.keys + "/" + host + ".key",
          plan.keys + "/authority.pem"};
}

// All servers in this process, with one of each role.
Plan plan_alone(Secrets secrets);

// Errors: StartError with the file and the member that is wrong.
ClusterFile read_cluster(const std::string& file);
// `here`: the servers of this process; may be empty for a program that only calls them. Errors:
// StartError.
Plan plan_cluster(const std::string& file, const std::string& keys, std::vector<std::string> here);

}  // namespace serve
