// `drawproof serve`: the lottery for real, on sockets and files of this machine.
#include <unistd.h>

#include <boost/asio/signal_set.hpp>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <memory>

#include "system/input/input.h"
#include "system/input/options.h"
#include "system/input/say.h"
#include "system/lottery/ledger/bootstrap_guard.h"
#include "system/lottery/ledger/format_waits.h"
#include "system/lottery/payments/live_key.h"
#include "system/lottery/payments/payment_provider.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/events.h"
#include "system/real/addresses.h"
#include "system/replica/events.h"
#include "system/serve/backup/examination.h"
#include "system/serve/commands/address.h"
#include "system/serve/commands/cluster_files.h"
#include "system/serve/commands/commands.h"
#include "system/serve/commands/event_record.h"
#include "system/serve/commands/payments_choice.h"
#include "system/serve/commands/stop.h"
#include "system/serve/house/house.h"
#include "system/serve/inherited.h"
#include "system/serve/machines.h"

namespace cli {
namespace {

namespace asio = env::asio;

struct ServeChoice {
  std::string data = "lottery-data";
  std::string listen = "127.0.0.1:8080";
  int socket = -1;  // that listens there already
  std::string certificate;
  std::string key;
  std::string operators;
  std::int64_t every_s = 300;
  std::uint64_t password_mb = serve::PasswordCost().memory_kb / 1024;
  std::string shop;
  std::vector<std::string> proxies;
  std::string log;
  std::string beacon = "own";
  std::string relay = "api.drand.sh";
  ClusterFiles cluster;
  std::vector<std::string> sites;
  PaymentsChoice payments;
  bool is_new_lottery = false;
};

real::Place relay_of(std::string text) {
  constexpr std::string_view kScheme = "https://";
  text.erase(0, text.starts_with(kScheme) ? kScheme.size() : 0);
  text.erase(text.find_last_not_of('/') + 1);
  const std::size_t colon = text.find(':');
  if (text.empty() || colon == 0 || text.find('/') != text.npos) {
    throw input::InputError("--relay: expected HOST or HOST:PORT, got \"" + text + "\"");
  }
  const std::uint64_t port =
      colon == text.npos ? 443 : input::natural(text.substr(colon + 1), "--relay", 1, 65'535);
  return {text.substr(0, colon), static_cast<std::uint16_t>(port)};
}

// Whether this process runs a server with that role.
bool runs_role(const serve::HouseOptions& options, lottery::Role role) {
  return !options.plan || std::ranges::any_of(options.plan->sites, [&](const lottery::Site& site) {
    return site.role == role && std::ranges::count(options.plan->here, site.name) != 0;
  });
}

serve::HouseOptions options_of(const ServeChoice& choice) {
  serve::HouseOptions options;
  options.folder = choice.data;
  options.website_socket = choice.socket;
  options.draw_every_s = choice.every_s;
  options.passwords = serve::password_cost(choice.password_mb);
  options.uses_quicknet = choice.beacon == lottery::kQuicknet;
  options.relay = relay_of(choice.relay);
  options.shop_file = choice.shop;
  options.is_new_lottery = choice.is_new_lottery;
  options.currency = choice.payments.currency_code();
  for (const std::string& proxy : choice.proxies) {
    env::error_code error;
    options.proxies.push_back(asio::ip::make_address(proxy, error));
    if (error) {
      throw input::InputError("--proxy: expected an IP address such as 10.0.0.5, got \"" + proxy +
                              "\"");
    }
  }
  if (choice.certificate.empty()) {
    options.website = loopback_address("--listen", choice.listen, kInTheClear);
  } else {
    options.website = real::any_address("--listen", choice.listen);
    options.certificate = real::Identity{choice.certificate, choice.key};
  }
  if (!choice.operators.empty()) {
    options.operators = loopback_address("--operators", choice.operators,
                                         "Everybody who reaches it could read the figures");
  }
  if (!choice.cluster.deployment.empty()) {
    options.plan = plan_of(choice.cluster, choice.sites);
  }
  if (!choice.payments.url.empty()) {
    // A provider of machines passes the options on to the spare app servers.
    const bool runs_app =
        runs_role(options, lottery::Role::app) || runs_role(options, lottery::Role::provider);
    const bool is_reached = !options.plan && !options.certificate;
    options.payments = choice.payments.read(runs_app, is_reached ? "http://" + choice.listen : "");
    if (options.payments->options.key.value_or(lottery::KeyTerms()).is_live &&
        !options.uses_quicknet && runs_role(options, lottery::Role::backoffice)) {
      throw serve::StartError(lottery::kNeedsPublicBeacon);
    }
  }
  return options;
}

// Runs a spare app server as a process beside this one.
std::vector<std::string> command_for(const ServeChoice& choice, const std::string& site) {
  const auto beside = std::filesystem::path(choice.data).lexically_normal().parent_path() / site;
  std::vector<std::string> words = choice.payments.words();
  words.insert(words.begin(),
               {"/proc/self/exe", "serve", "--deployment", choice.cluster.deployment, "--keys",
                choice.cluster.keys_folder(), "--site", site, "--data", beside.string(),
                "--password-memory", std::to_string(choice.password_mb)});
  return words;
}

// Whether this process runs a spare app server itself.
bool runs_spare(const serve::HouseOptions& options) {
  return options.plan && std::ranges::any_of(options.plan->sites, [&](const lottery::Site& site) {
           return site.spare && std::ranges::count(options.plan->here, site.name) != 0;
         });
}

std::string name_of(const serve::HouseOptions& options, std::uint64_t replica) {
  const auto site = std::ranges::find_if(options.plan->sites, [&](const lottery::Site& each) {
    return each.role == lottery::Role::ledger && each.replica == replica;
  });
  return site == options.plan->sites.end() ? std::to_string(replica) : site->name;
}

// What an operator has to know at once.
void tell_trouble(const serve::HouseOptions& options, const env::EventRef& event) {
  if (const auto* waits = event.as<replica::WaitsForFounders>()) {
    std::string missing;
    for (const std::uint64_t replica : waits->missing) {
      missing += (missing.empty() ? "" : ", ") + name_of(options, replica);
    }
    input::say(stderr,
               "{} has an empty folder. A new lottery begins when all of its ledgers are there, "
               "because one of them may have the log of an old one. Missing: {}\n",
               name_of(options, waits->node), missing);
  } else if (const auto* lost = event.as<replica::DiskWasLost>()) {
    input::say(stderr,
               "{} has lost its folder: the lottery has begun long ago. It gets a copy from the "
               "others, and votes again when all of them have answered. If most ledgers have "
               "lost theirs, end them, and give each a copy of the folder that is left\n",
               name_of(options, lost->node));
  } else if (const auto* refused = event.as<replica::SnapshotRefused>()) {
    input::say(stderr,
               "{} has got a damaged snapshot from {}. If that happens again, end the sender and "
               "look after its disk\n",
               name_of(options, refused->node), name_of(options, refused->from));
  } else if (const auto* copy = event.as<replica::DiskIsACopy>()) {
    input::say(stderr,
               "{} has a folder that is a copy, and may be out of date. It votes again when all "
               "other ledgers have answered\n",
               name_of(options, copy->node));
  } else if (const auto* format = event.as<lottery::FormatWaits>()) {
    input::say(stderr, "No {} until {} runs, with this release\n",
               format->format == lottery::kProviderFormat
                   ? "money goes through the payment provider"
               : format->format == lottery::kConductFormat    ? "limit, break or block is taken"
               : format->format == lottery::kCorrectionFormat ? "balance is corrected"
               : format->format == lottery::kSizedFormat
                   ? "draw with a public beacon is opened"
                   : "command that is new in this release is accepted",
               format->member);
  } else if (const auto* keeper = event.as<lottery::BootstrapWaits>()) {
    input::say(stderr,
               "The ledger has an empty folder. A new lottery begins when the {} has said that "
               "it has no records of an earlier one, and it has not answered yet\n",
               keeper->keeper);
  } else if (const auto* trouble = event.as<lottery::ProviderTrouble>()) {
    input::say(stderr, "Trouble with the payment provider: {}\n",
               input::harmless(trouble->what));
  } else if (const auto* failed = event.as<lottery::RelayFailed>()) {
    input::say(stderr, "A draw waits for round {} of drand, and {} does not give it: {}\n",
               failed->round, options.relay.host, failed->why);
  } else if (const auto* doubt = event.as<replica::CopiesInDoubt>()) {
    input::say(
        stderr,
        "{} waits, because most ledgers have copies that end with entry {}, and the bank {}\n",
        name_of(options, doubt->node), doubt->last_index,
        doubt->witnessed == 0 ? "has not said yet whether it knows of later ones"
                              : fmt::format("knows of entry {}. Put back the latest folder of a "
                                            "ledger, or the bank's folder from the same copy",
                                            doubt->witnessed));
  }
}

void tell(const ServeChoice& choice, const serve::HouseOptions& options) {
  if (runs_role(options, lottery::Role::edge)) {
    input::say("The lottery is open at {}://{}\n", options.certificate ? "https" : "http",
               choice.listen);
  } else {
    input::say("Running: {}\n", fmt::join(options.plan->here, ", "));
  }
  if (options.payments && !options.payments->options.api_key.empty()) {
    const lottery::PaymentOptions& payments = options.payments->options;
    input::say(
        "Money goes through {}. {}\n", options.payments->provider.origin(),
        payments.event_secret.empty()
            ? "The key file has no whsec_..., so its events are refused, and buyers wait longer."
            : fmt::format("Have it send its events to {}{}", payments.website,
                          lottery::kPaymentEventsPath));
  }
  if (options.operators) {
    input::say("Figures for operators are at http://{}\n", choice.operators);
  }
  input::say("Its data is in {}. Ctrl-C ends it.\n", choice.data);
  std::fflush(stdout);
}

// Uses the socket that the init system has opened, if there is one, instead of --listen.
void inherit(ServeChoice& choice) {
  if (const std::optional<serve::Inherited> website = serve::inherited_socket()) {
    choice.socket = website->socket;
    const std::string host = website->address.address().to_string();
    choice.listen = (website->address.address().is_v6() ? "[" + host + "]:" : host + ":") +
                    std::to_string(website->address.port());
  }
}

// What `drawproof doctor` says of the files, as far as a start reads them.
void tell_problems(const std::string& data) {
  try {
    for (const std::string& problem : serve::examine(data, serve::Depth::start).problems) {
      input::say(stderr, "drawproof: {}\n", problem);
    }
  } catch (const std::runtime_error&) {
    // The reason why it has ended stands above.
  }
}

// SIGHUP also comes when the terminal is closed. Then the server ends, as other programs do.
void read_again_on(asio::signal_set& hangups, serve::House& house, EventRecord& log) {
  hangups.async_wait([&](const env::error_code& error, int) {
    if (error) {
      return;
    }
    if (::isatty(STDOUT_FILENO) == 0 && errno == EIO) {
      house.drain();
      return;
    }
    std::vector<std::string> problems = house.read_again();
    try {
      log.open();
    } catch (const input::InputError& failure) {
      problems.emplace_back(failure.what());
    }
    for (const std::string& problem : problems) {
      input::say(stderr, "drawproof: {}. What was read before stays in use\n", problem);
    }
    input::say("Has read its files again\n");
    std::fflush(stdout);
    read_again_on(hangups, house, log);
  });
}

int run(const ServeChoice& choice) {
  EventRecord log("--log", choice.log, false);
  serve::LocalMachines processes(
      [&choice](const std::string& site) { return command_for(choice, site); });
  serve::ThisMachine this_machine;
  real::Loop io;
  serve::HouseOptions options = options_of(choice);  // what the servers tell needs them to the end
  options.machines = runs_spare(options) ? static_cast<lottery::Machines*>(&this_machine)
                                         : static_cast<lottery::Machines*>(&processes);
  options.observer = [&log, &options](std::string_view host, const env::EventRef& event) {
    log.add(host, event);
    tell_trouble(options, event);
  };
  asio::signal_set hangups(io, SIGHUP);
  stop_on_broken_invariants();
  auto house = std::make_unique<serve::House>(io, options);
  read_again_on(hangups, *house, log);
  // Whoever has read that the server is up may stop it at once.
  asio::signal_set signals(io, SIGINT, SIGTERM);
  if (house->failure().empty()) {
    tell(choice, options);
  }
  signals.async_wait([&](const env::error_code& error, int) {
    if (!error) {
      input::say("Finishing what is under way\n");
      std::fflush(stdout);
      house->drain();
      signals.async_wait([&io](const env::error_code& again, int) {
        if (!again) {
          io.stop();
        }
      });
    }
  });
  io.run();
  if (!house->failure().empty()) {
    input::say(stderr, "drawproof: {}\n", house->failure());
    return kAborted;
  }
  return kHolds;
}

}  // namespace

void add_serve(CLI::App& program, Action& action) {
  auto choice = std::make_shared<ServeChoice>();
  CLI::App* serve = program.add_subcommand(
      "serve",
      "Run the lottery for real, for people with a browser: all of its servers in this process, "
      "on\n"
      "real sockets and files. Without --payments it has a bank of its own, and no real money "
      "moves");
  const auto add_with_default = [&](const char* name, auto& value, const char* about) {
    return serve->add_option(name, value, about)->capture_default_str();
  };
  add_with_default("--data", choice->data, "Folder for everything that this process stores");
  add_with_default("--listen", choice->listen,
                   "Address of the website. A socket that systemd has opened is used instead");
  CLI::Option* certificate =
      serve->add_option("--certificate", choice->certificate,
                        "Certificate of the website (PEM), which then speaks TLS");
  CLI::Option* key = serve->add_option("--key", choice->key, "The certificate's key (PEM)");
  certificate->needs(key);
  key->needs(certificate);
  serve->add_option("--operators", choice->operators,
                    "Address for operators: a page with figures, and /metrics for Prometheus");
  add_with_default("--draw-every", choice->every_s,
                   "Seconds between two draws of a new lottery; an existing one keeps its own")
      ->check(CLI::Range(10, 86'400));
  add_with_default("--password-memory", choice->password_mb,
                   "Megabytes that checking a password takes: the more, the harder to guess")
      ->check(CLI::Range(1, 1024));
  serve->add_option("--log", choice->log,
                    "Append what happens to this file, as lines of JSON. SIGHUP opens it "
                    "anew,\nand reads the certificates and --shop again");
  serve->add_option(
      "--shop", choice->shop,
      "JSON for the website's pages: run_by, address, contact, licence, help, least_age");
  serve->add_option("--proxy", choice->proxies,
                    "IP address of a load balancer on another machine; may be given several times");
  CLI::Option* site = serve->add_option(
      "--site", choice->sites, "Run only this server of --deployment; may be given several times");
  CLI::Option* deployment = add_cluster_files(*serve, choice->cluster);
  site->needs(deployment);
  deployment->needs(site);
  add_with_default("--beacon", choice->beacon,
                   "Whose values decide the draws that are opened from now on: own, or quicknet,\n"
                   "the public beacon of drand")
      ->check(CLI::IsMember({"own", "quicknet"}));
  add_with_default("--relay", choice->relay, "HOST[:PORT] that has drand's values, by HTTPS");
  serve->add_flag("--new-lottery", choice->is_new_lottery,
                  "Let ledgers with empty folders begin a lottery although the payment provider\n"
                  "has the payments of another one. Give it for the first start only");
  choice->payments.add_to(*serve);
  serve->callback([choice, &action] {
    action = [choice] {
      inherit(*choice);
      const int code = run(*choice);
      if (code != kHolds) {
        tell_problems(choice->data);
      }
      return code;
    };
  });
}

}  // namespace cli
