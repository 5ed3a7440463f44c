#include "system/serve/plan.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>
#include <utility>

#include "system/rpc/codec.h"
#include "system/rpc/parse.h"

namespace serve {
namespace {

// One of each. The ledger can grow later.
constexpr lottery::DeploymentSize kAlone{
    .regions = 1, .edges = 1, .apps = 1, .spares = 0, .controllers = 1, .voters = 1, .learners = 0};

constexpr std::int64_t kFileFormat = 1;

constexpr std::array kRoles{
    lottery::Role::edge,       lottery::Role::app,      lottery::Role::controller,
    lottery::Role::backoffice, lottery::Role::auditor,  lottery::Role::bank,
    lottery::Role::beacon,     lottery::Role::provider, lottery::Role::ledger};

// Adds the members that were left out, and names those that nobody knows.
void complete(rpc::Json& row, const std::string& where) {
  if (!row.is_object()) {
    throw StartError(where + ": expected an object");
  }
  const rpc::Json known = rpc::to_json(ClusterSite{});
  for (const auto& [member, value] : row.items()) {
    if (!known.contains(member)) {
      throw StartError(where + "." + member + ": nobody knows this member");
    }
  }
  rpc::Json whole = known;
  whole.update(row);
  row = std::move(whole);
}

lottery::Role role_of(const ClusterSite& row, const std::string& where) {
  const auto role = std::ranges::find(kRoles, row.role, [](lottery::Role each) {
    return std::string(lottery::traits_of(each).name);
  });
  if (role == kRoles.end()) {
    std::string known;
    for (const lottery::Role each : kRoles) {
      known += (known.empty() ? "" : ", ") + std::string(lottery::traits_of(each).name);
    }
    throw StartError(where + ".role: \"" + row.role + "\" is none of " + known);
  }
  return *role;
}

real::Place place_of(const ClusterSite& row, const std::string& where) {
  const std::size_t colon = row.address.rfind(':');
  std::uint16_t port = 0;
  if (colon != std::string::npos) {
    const char* end = row.address.data() + row.address.size();
    const auto read = std::from_chars(row.address.data() + colon + 1, end, port);
    port = read.ptr == end ? port : std::uint16_t{0};
  }
  if (colon == 0 || port == 0) {
    throw StartError(where + ".address: \"" + row.address +
                     "\" is no address with a port, such as 10.0.0.7:7100");
  }
  const bool has_brackets = row.address.front() == '[' && row.address[colon - 1] == ']';  // IPv6
  return {has_brackets ? row.address.substr(1, colon - 2) : row.address.substr(0, colon), port};
}

lottery::Site site_of(const ClusterSite& row, const std::string& where) {
  if (row.name.empty() || row.name.find_first_of("/. ") != std::string::npos) {
    throw StartError(where + ".name: \"" + row.name + "\" cannot name a folder and a certificate");
  }
  lottery::Site site;
  site.name = row.name;
  site.role = role_of(row, where);
  site.region = row.region;
  site.replica = static_cast<std::uint64_t>(row.replica);
  site.learner = row.learner;
  site.joins_later = row.joins_later;
  site.spare = row.spare;
  const bool ledger = site.role == lottery::Role::ledger;
  if (ledger != (row.replica > 0) || (!ledger && (row.learner || row.joins_later))) {
    throw StartError(where + ".replica: servers of the ledger have one, from 1, and no others do");
  }
  if (site.spare && site.role != lottery::Role::app) {
    throw StartError(where + ".spare: only app servers can be spare");
  }
  return site;
}

// Each server needs one of these at least.
void require_roles(const std::vector<lottery::Site>& sites, const std::string& file) {
  const bool spares = std::ranges::any_of(sites, &lottery::Site::spare);
  for (const lottery::Role role : kRoles) {
    const bool there = std::ranges::any_of(sites, [role](const lottery::Site& site) {
      return site.role == role && !site.spare && !site.joins_later;
    });
    if (!there && (role != lottery::Role::provider || spares)) {
      throw StartError(file + ": sites: a lottery needs a server with the role " +
                       std::string(lottery::traits_of(role).name));
    }
  }
}

}  // namespace

Plan plan_alone(Secrets secrets) {
  Plan plan;
  plan.sites = lottery::sites_of(kAlone);
  for (const lottery::Site& site : plan.sites) {
    plan.here.push_back(site.name);
  }
  plan.secrets = std::move(secrets);
  return plan;
}

ClusterFile read_cluster(const std::string& file) {
  rpc::Json json = rpc::try_parse(read_file(file));
  if (!json.is_object() || !json.contains("sites") || !json["sites"].is_array()) {
    throw StartError(file + ": expected a JSON object with a list called \"sites\"");
  }
  for (std::size_t i = 0; i < json["sites"].size(); ++i) {
    complete(json["sites"][i], file + ": sites[" + std::to_string(i) + "]");
  }
  json.emplace("requests_per_server", 0);
  ClusterFile cluster;
  try {
    cluster = rpc::decode<ClusterFile>(json.dump(), file + ": file");
  } catch (const rpc::CodecError& error) {
    throw StartError(error.what());
  }
  if (cluster.format != kFileFormat) {
    throw StartError(file + ": format: " + std::to_string(cluster.format) +
                     ", and this program knows format " + std::to_string(kFileFormat) + " only");
  }
  return cluster;
}

Plan plan_cluster(const std::string& file, const std::string& keys, std::vector<std::string> here) {
  const ClusterFile cluster = read_cluster(file);
  Plan plan;
  plan.keys = keys;
  plan.requests_per_server = cluster.requests_per_server;
  std::set<std::uint64_t> replicas;
  for (std::size_t i = 0; i < cluster.sites.size(); ++i) {
    const ClusterSite& row = cluster.sites[i];
    const std::string where = file + ": sites[" + std::to_string(i) + "]";
    lottery::Site site = site_of(row, where);
    if (!plan.gates.emplace(site.name, place_of(row, where)).second) {
      throw StartError(where + ".name: another server is called " + site.name);
    }
    if (site.replica != 0 && !replicas.insert(site.replica).second) {
      throw StartError(where + ".replica: another replica has the number " +
                       std::to_string(site.replica));
    }
    plan.sites.push_back(std::move(site));
  }
  require_roles(plan.sites, file);
  for (const std::string& name : here) {
    if (!plan.gates.contains(name)) {
      throw StartError("--site: " + file + " has no server called " + name);
    }
  }
  plan.here = std::move(here);
  plan.secrets = read_secrets(keys + "/" + kSecretsFile);
  const std::string& role = plan.secrets.role;
  const bool fits =
      !plan.here.empty() && std::ranges::all_of(cluster.sites, [&](const ClusterSite& row) {
        return std::ranges::count(plan.here, row.name) == 0 ||
               secrets_for({}, row.role).role == role;
      });
  if (!role.empty() && !fits) {
    throw StartError(
        keys + "/" + kSecretsFile + ": these are the secrets of the role " + role +
        " alone. Expected those of " +
        (plan.here.empty() ? "the operators" : "each --site, or of the whole lottery"));
  }
  return plan;
}

}  // namespace serve
