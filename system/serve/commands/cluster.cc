// `drawproof cluster`: a lottery in several processes, for those who run it. `new` describes one,
// `show` tells how it is, `add` and `remove` change who keeps its ledger while it works.
#include <filesystem>
#include <memory>

#include "system/input/input.h"
#include "system/input/options.h"
#include "system/input/say.h"
#include "system/lottery/ledger/ledger_client.h"
#include "system/serve/commands/cluster_files.h"
#include "system/serve/commands/commands.h"
#include "system/serve/machine_keys.h"
#include "system/serve/office.h"
#include "system/serve/watch/overview.h"

namespace cli {
namespace {

namespace fs = std::filesystem;

using serve::Office;

struct NewChoice {
  std::string folder;
  std::string host = "127.0.0.1";
  int first_port = 7100;
  std::int64_t every_s = 300;
  std::int64_t later = 0;
  std::int64_t requests_per_server = 0;
  std::string secrets_of;
  lottery::DeploymentSize size{.regions = 1, .edges = 1, .apps = 2, .voters = 3, .learners = 0};
};

serve::ClusterFile describe(const NewChoice& choice) {
  lottery::DeploymentSize size = choice.size;
  size.voters += choice.later;
  serve::ClusterFile cluster;
  cluster.requests_per_server = choice.requests_per_server;
  int port = choice.first_port;
  for (const lottery::Site& site : lottery::sites_of(size)) {
    const auto replica = static_cast<std::int64_t>(site.replica);
    const bool joins_later = !site.learner && replica > choice.size.voters;
    cluster.sites.push_back({site.name, std::string(lottery::traits_of(site.role).name),
                             site.region, choice.host + ":" + std::to_string(port++), replica,
                             site.learner, joins_later, site.spare});
  }
  return cluster;
}

int make_new(const NewChoice& choice) {
  const fs::path folder = choice.folder;
  if (fs::exists(folder / "deployment.json")) {
    throw input::InputError((folder / "deployment.json").string() +
                            ": it exists already, and open draws depend on its secrets");
  }
  try {
    const serve::Secrets secrets =
        choice.secrets_of.empty()
            ? serve::new_secrets(choice.every_s)
            : serve::read_secrets(choice.secrets_of + "/" + serve::kSecretsFile);
    fs::create_directories(folder / "keys");
    serve::write_secrets((folder / "keys").string(), secrets);
  } catch (const fs::filesystem_error& error) {
    throw input::InputError(error.what());
  }
  const serve::ClusterFile cluster = describe(choice);
  input::save_text(input::indented(rpc::to_json(cluster)), folder / "deployment.json", false,
                   "folder");
  input::say(
      "{0} describes {1} servers. Next, make their certificates and keys:\n\n"
      "  system/serve/cluster/certificates {2}\n  drawproof cluster keys {2}\n",
      (folder / "deployment.json").string(), cluster.sites.size(), choice.folder);
  return kHolds;
}

env::awaitable<void> look(Office* office, serve::Overview* overview) {
  const lottery::Calendar calendar =
      lottery::six_digits(office->plan().secrets.draw_every_s * 1'000'000);
  *overview = co_await serve::look_around(&office->env(), &office->plan().sites, &calendar);
}

int show(const ClusterFiles& files) {
  Office office(plan_of(files, {}));
  serve::Overview overview;
  office.wait_for([&] { return look(&office, &overview); });
  bool leads = false;
  for (const serve::ReplicaStatus& replica : overview.ledger) {
    if (replica.answers) {
      input::say("{:12} {:13} {} entries behind\n", replica.name, replica.standing,
                 replica.behind);
    } else {
      input::say("{:12} {}\n", replica.name, replica.standing);
    }
    leads = leads || replica.standing == "leads";
  }
  for (const serve::EdgeStatus& edge : overview.edges) {
    if (edge.answers) {
      input::say("{:12} {:13} {} users connected\n", edge.name, "answers", edge.connected);
    } else {
      input::say("{:12} no answer\n", edge.name);
    }
  }
  return leads ? kHolds : kLivenessViolated;
}

struct Wish {
  std::string action;
  std::int64_t member = 0;
  std::string problem = "no answer";  // why it is not granted yet; empty: it is
};

// Insists until the change is done: another one may be under way, or the replica has to catch up.
env::awaitable<void> insist(Office* office, Wish* wish) {
  constexpr env::Duration kPatience = std::chrono::minutes(10);
  constexpr env::Duration kCopying = std::chrono::hours(12);  // the books of a large lottery
  constexpr env::Duration kSoon = std::chrono::seconds(10);
  constexpr env::Duration kAskAgain = std::chrono::milliseconds(300);
  lottery::LedgerClient ledger(office->env(), lottery::ledger_members(office->plan().sites));
  const env::Instant begin = office->env().now();
  env::Duration patience = kPatience;
  do {
    lottery::MemberChange change{wish->action, wish->member};
    const env::Result<lottery::LedgerReply> reply =
        co_await ledger.change_member(std::move(change));
    if (reply && reply->status == 200) {
      wish->problem.clear();
      co_return;
    }
    wish->problem = reply ? reply->body : reply.error().message();
    if (reply && reply->status == 400) {
      co_return;
    }
    const bool copies = reply && wish->problem.find("\"behind\"") != std::string::npos;
    if (copies && patience == kPatience && office->env().now() > begin + kSoon) {
      input::say(stderr, "It copies the database. If you do not want to wait, ask again later.\n");
      patience = kCopying;
    }
    co_await env::sleep_for(office->env(), kAskAgain);
  } while (office->env().now() < begin + patience);
}

int change(const ClusterFiles& files, const std::string& name,
           const std::vector<std::string>& actions) {
  Office office(plan_of(files, {}));
  const auto site = std::ranges::find(office.plan().sites, name, &lottery::Site::name);
  if (site == office.plan().sites.end() || site->role != lottery::Role::ledger) {
    throw input::InputError(files.deployment + ": it has no server of the ledger called " + name);
  }
  for (const std::string& action : actions) {
    if (action == "promote" && site->learner) {
      continue;
    }
    Wish wish{action, static_cast<std::int64_t>(site->replica)};
    office.wait_for([&] { return insist(&office, &wish); });
    if (!wish.problem.empty()) {
      input::say(stderr, "drawproof: {}: the ledger did not agree: {}\n", name, wish.problem);
      return kLivenessViolated;
    }
  }
  const bool added = actions.front() == "add";
  input::say("{} is {} of the ledger{}\n", name, added ? "a member" : "no member",
             added ? "" : " any more");
  return kHolds;
}

void add_new(CLI::App& cluster, Action& action) {
  auto choice = std::make_shared<NewChoice>();
  CLI::App* made = cluster.add_subcommand(
      "new", "Write a description of a cluster, which you can edit, and its secrets");
  made->add_option("folder", choice->folder, "Where to write them")->required();
  const auto number = [&](const char* name, auto& value, int least, int most, const char* help) {
    made->add_option(name, value, help)->check(CLI::Range(least, most))->capture_default_str();
  };
  number("--edges", choice->size.edges, 1, 99, "Servers that browsers talk to");
  number("--apps", choice->size.apps, 1, 99, "App servers");
  number("--spares", choice->size.spares, 0, 99, "App servers that run while the load needs them");
  number("--voters", choice->size.voters, 1, 99, "Replicas of the ledger; best an odd number");
  number("--learners", choice->size.learners, 0, 99, "Replicas that only answer readers");
  number("--later", choice->later, 0, 99, "Places for replicas that `cluster add` makes members");
  made->add_option("--regions", choice->size.regions, "Regions over which they are spread")
      ->check(CLI::Range(std::int64_t{1}, lottery::kRegionsMax))
      ->capture_default_str();
  number("--requests-per-server", choice->requests_per_server, 0, 100'000,
         "Requests per second that an app server is planned for; 0: no spare one is used");
  made->add_option("--host", choice->host, "Name or IP address of the servers")
      ->capture_default_str();
  number("--first-port", choice->first_port, 1, 65'000, "Port of the first server");
  number("--draw-every", choice->every_s, 10, 86'400, "Seconds between two draws");
  made->add_option("--secrets-of", choice->secrets_of,
                   "Data folder of a lottery that ran in one process and goes on as this cluster");
  made->callback([choice, &action] { action = [choice] { return make_new(*choice); }; });
}

}  // namespace

void add_cluster(CLI::App& program, Action& action) {
  CLI::App* cluster = program.add_subcommand(
      "cluster", "Describe a lottery that runs in several processes, and look after it");
  cluster->require_subcommand(1);
  add_new(*cluster, action);
  const auto folder = std::make_shared<std::string>();
  CLI::App* keys = cluster->add_subcommand(
      "keys",
      "Write a folder for each server, with its certificate and only the secrets of its role");
  keys->add_option("folder", *folder, "That of `cluster new`, with the certificates")->required();
  keys->callback([folder, &action] {
    action = [folder] {
      input::say(
          "{}/machines has a folder for each of: {}\nCopy each to its machine, and nothing else.\n",
          *folder, fmt::join(serve::write_machine_keys(*folder), ", "));
      return kHolds;
    };
  });
  const auto with_files = [&](const char* name, const char* help) {
    auto files = std::make_shared<ClusterFiles>();
    CLI::App* command = cluster->add_subcommand(name, help);
    add_cluster_files(*command, *files)->required();
    return std::pair(command, files);
  };
  const auto [showing, shown] =
      with_files("show", "List the ledger's replicas and the edges, and how they are");
  showing->callback([files = shown, &action] { action = [files] { return show(*files); }; });
  const auto with_name = [&](const char* name, const char* help, std::vector<std::string> actions) {
    const auto [command, files] = with_files(name, help);
    auto member = std::make_shared<std::string>();
    command->add_option("name", *member, "The server, as the deployment calls it")->required();
    command->callback([files = files, member, actions = std::move(actions), &action] {
      action = [=] { return change(*files, *member, actions); };
    });
  };
  with_name("add",
            "Make a server a member of the ledger: it gets the whole log, then it votes. People go "
            "on buying meanwhile",
            {"add", "promote"});
  with_name("remove", "Take a replica out of the ledger, for instance one whose disk is lost",
            {"remove"});
}

}  // namespace cli
