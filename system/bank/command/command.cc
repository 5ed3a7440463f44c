#include "system/bank/command/command.h"

#include <boost/asio/signal_set.hpp>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>

#include "system/bank/api_bank.h"
#include "system/bank/pages.h"
#include "system/input/exit_code.h"
#include "system/input/input.h"
#include "system/input/nearest.h"
#include "system/input/options.h"
#include "system/input/say.h"
#include "system/real/addresses.h"
#include "system/real/loop.h"
#include "system/real/real_env.h"

namespace bank {
namespace {

using enum input::ExitCode;

constexpr const char* kKeysForgotten = "keys_forgotten";
constexpr const char* kBankHost = "drawproof bank";  // no address can name it

struct BankChoice {
  SeededChoice random = nullptr;
  std::string listen = "127.0.0.1:12111";
  std::string pages;
  std::string data;
  std::string seed = "1";
  std::vector<std::string> faults;
  std::string events;
  std::string event_secret = "whsec_test";
  std::int64_t day_s = 20;
  std::int64_t rate = 0;
  std::int64_t funds = 0;
  std::string api_version = BankOptions().api_version;
  bool reports = false;
  bool takes_instalments = false;
  std::vector<std::string> event_types;
  std::string comparisons_file;
  bool reports_deliveries = false;
};

std::string list_of_faults() {
  std::string text =
      "Faults. Each strikes at its first chance, and then 30 % of the time, or as in slow=100:\n";
  for (const Trouble& trouble : kTroubles) {
    text += fmt::format("  {:<21}{}\n", trouble.name, trouble.about);
  }
  return text + fmt::format("  {:<21}every key is forgotten after --day, and not after 24 hours\n",
                            kKeysForgotten);
}

void set_fault(const std::string& fault, real::RealEnv& env, BankOptions& options) {
  if (fault == kKeysForgotten) {
    options.keys_kept = options.later;
    return;
  }
  const std::string name = fault.substr(0, fault.find('='));
  std::vector<std::string> names{kKeysForgotten};
  for (const Trouble& trouble : kTroubles) {
    names.emplace_back(trouble.name);
    if (trouble.name == name) {
      const std::uint64_t percent =
          name == fault ? 30
                        : input::natural(fault.substr(name.size() + 1), "--faults " + name, 0, 100);
      env.set(std::string(trouble.setting), static_cast<std::int64_t>(percent) * 10'000);
      return;
    }
  }
  const std::string meant = input::did_you_mean(name, names);
  throw input::InputError(
      "--faults: there is no fault \"" + fault + "\"" +
      (meant.empty() ? fmt::format("; known: {}", fmt::join(names, ", ")) : meant));
}

BankOptions bank_options(const BankChoice& choice, real::Network& network) {
  BankOptions options{
      real::url_of("--public-url", choice.pages.empty() ? "http://" + choice.listen : choice.pages)
          .origin()};
  if (!choice.events.empty()) {
    const real::Url url = real::url_of("--events", choice.events);
    real::make_known(url, network);
    options.listeners = {{url.place.host, url.place.port}};
    options.events_path = url.path.empty() ? "/" : url.path;
  }
  options.event_secret = choice.event_secret;
  options.later = std::chrono::seconds(choice.day_s);
  options.requests_per_s = choice.rate;
  options.funds = choice.funds;
  options.takes_instalments = choice.takes_instalments;
  options.api_version = choice.api_version;
  options.has_brief_answers = false;
  options.event_types = choice.event_types;
  options.is_durable = !choice.data.empty();
  options.seed = input::natural(choice.seed, "--seed");
  options.random = [random = choice.random, seed = options.seed,
                    drawn =
                        std::map<std::string, std::uint64_t>()](std::string_view purpose) mutable {
    const std::uint64_t number = drawn[std::string(purpose)]++;
    if (number == 0 && purpose.ends_with("_ppm")) {
      return std::uint64_t{0};  // so that a test with a single purchase meets the fault
    }
    return random(seed, purpose, number);
  };
  options.on_finding = [](const std::string& line) {
    input::say("{}\n", line);
    std::fflush(stdout);
  };
  const auto file = choice.comparisons_file.empty()
                        ? nullptr
                        : std::make_shared<std::ofstream>(choice.comparisons_file, std::ios::app);
  options.on_unknown_parameter = [file](const std::string& name) {
    input::say("The parameter {} is accepted, but has no effect here.\n", input::harmless(name));
    std::fflush(stdout);
    if (file) {
      *file << rpc::text_of(Json{{"unknown_parameter", name}}) << '\n' << std::flush;
    }
  };
  if (file) {
    options.on_comparison = [file](const Comparison& it) {
      const Json line{{"kind", it.kind},
                      {"is_named", it.is_named},
                      {"metadata", it.metadata},
                      {"movement", it.movement}};
      *file << line.dump(-1, ' ', false, Json::error_handler_t::replace) << '\n' << std::flush;
    };
    if (choice.reports_deliveries) {
      options.on_deliveries = [file](std::int64_t count) {
        *file << Json{{"deliveries", count}}.dump() << '\n' << std::flush;
      };
    }
  }
  return options;
}

int run_bank(const BankChoice& choice) {
  real::Loop io;
  real::Network network;
  std::string failure;
  real::RealEnv env(io, network, {kBankHost, choice.data, {}, [&](std::string_view why) {
                                    failure = why;
                                    io.stop();
                                  }});
  network.publish({kBankHost, kHttpPort},
                  {.address = real::any_address("--listen", choice.listen)});
  BankOptions options = bank_options(choice, network);
  const std::string pages = options.pages;
  for (const std::string& fault : choice.faults) {
    set_fault(fault, env, options);
  }
  if (std::error_code error;
      options.is_durable && !std::filesystem::create_directories(choice.data, error) && error) {
    throw input::InputError("--data: " + choice.data + " cannot be made: " + error.message());
  }
  const auto bank = ApiBank::start(env, std::move(options));
  io.poll();
  if (!failure.empty()) {
    io.end();
    throw input::InputError("the bank cannot start at " + choice.listen +
                            (choice.data.empty() ? "" : " with " + choice.data) + ": " + failure);
  }
  env::asio::signal_set signals(io, SIGINT, SIGTERM);
  signals.async_wait([&io](const env::error_code&, int) { io.stop(); });
  input::say(
      "The bank is open at {}, which shows what it has charged. It takes any key sk_test_... "
      "Ctrl-C ends it.\n",
      pages);
  std::fflush(stdout);
  io.run();
  int code = failure.empty() ? kHolds : kAborted;
  if (!failure.empty()) {
    input::say(stderr, "drawproof: {}\n", failure);
  } else if (choice.reports) {
    input::say("\n{}", report_of(bank->journal()));
    code = bank->journal().paid_twice().empty() ? kHolds : kSafetyViolated;
  }
  io.end();
  return code;
}

}  // namespace

void add_command(CLI::App& program, SeededChoice random, std::function<int()>& action) {
  const auto choice = std::make_shared<BankChoice>();
  choice->random = random;
  CLI::App* bank = program.add_subcommand(
      "bank",
      "Stand in for a payment provider with Stripe's API, to test a checkout in any language: "
      "it\nkeeps what it is told, fails on purpose, and finds purchases that were paid twice");
  const auto add = [&](const char* name, auto& value, const char* about) {
    return bank->add_option(name, value, about)->capture_default_str();
  };
  add("--listen", choice->listen,
      "Address of the API and the pages. Everybody who reaches it can use it");
  add("--seed", choice->seed, "The same seed and requests give the same ids and faults");
  bank->add_option("--faults", choice->faults, "What goes wrong, with commas between (see below)")
      ->delimiter(',');
  bank->add_flag("--report", choice->reports,
                 "At the end, say what looks paid twice; then the exit code is 1");
  bank->add_flag(
      "--instalments", choice->takes_instalments,
      "An order may be paid in parts, so only equal charges of one order are a double charge");
  add("--events", choice->events, "URL to which events are sent");
  bank->add_option("--events-only", choice->event_types,
                   "Send only events of these types, such as payment_intent.*,charge.refunded")
      ->delimiter(',');
  // For the blind spots of a simulation: a line of JSON for each bank::Comparison, and for each
  // parameter without an effect.
  bank->add_option("--comparisons", choice->comparisons_file)->group("");
  // ... and one whenever the number of undelivered events changes.
  bank->add_flag("--report-deliveries", choice->reports_deliveries)->group("");
  add("--events-secret", choice->event_secret, "Signs them")->check([](const std::string& secret) {
    return secret.empty() ? "it is empty" : "";
  });
  add("--day", choice->day_s,
      "What takes hours or days at a real provider takes up to so many seconds")
      ->check(CLI::Range(1, 86'400));
  add("--rate", choice->rate, "More requests in a second get a 429; 0: no limit")
      ->check(CLI::Range(0, 1'000'000));
  add("--funds", choice->funds,
      "What you keep in the account for transfers, in the smallest unit of each currency")
      ->check(CLI::Range(std::int64_t{0}, std::int64_t{1'000'000'000'000'000}));
  add("--api-version", choice->api_version, "Of events; clients for Go and .NET want their own");
  add("--data", choice->data,
      "Folder in which it keeps everything; default: it forgets all at its end");
  add("--public-url", choice->pages,
      "Where browsers reach its pages; default: the address of --listen");
  bank->footer(list_of_faults());
  bank->callback([choice, &action] { action = [choice] { return run_bank(*choice); }; });
}

}  // namespace bank
