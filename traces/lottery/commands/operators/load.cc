// `drawproof load`: simulated users for a lottery that runs for real, and what they found.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <memory>
#include <numeric>
#include <optional>
#include <vector>

#include "faults/input.h"
#include "system/serve/commands/address.h"
#include "system/serve/commands/event_record.h"
#include "system/serve/crowd.h"
#include "traces/commands/temporary_folder.h"
#include "system/input/duration.h"
#include "traces/lottery/commands/commands.h"
#include "traces/lottery/exit_code.h"
#include "traces/lottery/commands/operators/answers.h"
#include "traces/lottery/commands/operators/twin.h"
#include "traces/terminal/progress.h"
#include "system/text/text.h"

namespace cli {
namespace {

namespace fs = std::filesystem;

constexpr std::int64_t kPauseLeast_ms = 100;  // all purchases are planned in advance

struct LoadChoice {
  std::string url = "http://127.0.0.1:8080";
  std::int64_t users = 50;
  std::string time = "30s";
  std::string pause = "2s";
  std::string record;
  std::string scenario;
  std::uint64_t seed = 1;
};

std::vector<serve::Person> people_of(const properties::Workload& workload) {
  std::vector<serve::Person> people;
  for (const properties::User& user : workload.users) {
    people.push_back({std::chrono::milliseconds(user.arrives_ms), user.intents});
  }
  return people;
}

// How many purchases were paid for in each second. While users come and go there are fewer, so the
// busiest ten seconds tell what the lottery carries.
class Pace {
 public:
  void paid(double at_s) {
    const auto second = static_cast<std::size_t>(at_s);
    seconds_.resize(std::max(seconds_.size(), second + 1));
    ++seconds_[second];
  }
  double busiest() const {
    double most = 0;
    for (std::size_t end = kSpan; end <= seconds_.size(); ++end) {
      const auto last = seconds_.begin() + static_cast<std::ptrdiff_t>(end);
      most = std::max(most, std::accumulate(last - kSpan, last, 0.0) / kSpan);
    }
    return most;
  }

 private:
  static constexpr int kSpan = 10;
  std::vector<double> seconds_;
};

int run(const LoadChoice& choice) {
  constexpr std::string_view kScheme = "http://";
  const std::string place =
      choice.url.starts_with(kScheme) ? choice.url.substr(kScheme.size()) : choice.url;
  const std::int64_t pause_ms = input::parse_duration(choice.pause, "--pause") / 1000;
  if (pause_ms < kPauseLeast_ms) {
    throw faults::InputError(
        fmt::format("--pause: expected at least {}ms, got \"{}\"", kPauseLeast_ms, choice.pause));
  }
  std::optional<Twin> twin;
  auto lasts = std::chrono::microseconds(input::parse_duration(choice.time, "--time"));
  if (!choice.scenario.empty()) {
    twin.emplace(choice.scenario, choice.seed);
    lasts = std::chrono::seconds(twin->lasts_s());
  }
  const double lasts_s = std::chrono::duration<double>(lasts).count();
  EventRecord record("--record", choice.record, true);
  // What the browsers store stays in memory if possible, because real users bring their own disks.
  const commands::TemporaryFolder<faults::InputError> folder(
      fs::exists("/dev/shm") ? "/dev/shm" : fs::temp_directory_path());
  Answers answers;
  Pace pace;
  terminal::ProgressLine line(false);
  real::Loop io;
  serve::CrowdOptions options{loopback_address("URL", place.substr(0, place.find('/')),
                                               "Others might take the load for an attack"),
                              choice.users,
                              lasts,
                              folder.path(),
                              {},
                              {},
                              {}};
  options.pause_ms = pause_ms;
  if (twin) {
    options.people = people_of(twin->workload());
    options.users = static_cast<std::int64_t>(options.people.size());
  }
  const std::int64_t users = options.users;
  options.observer = [&](std::string_view host, const env::EventRef& event) {
    record.add(host, event);
    if (const auto* reply = event.as<lottery::ClientReplied>()) {
      if (answers.add(*reply)) {
        pace.paid(line.elapsed_s());
      }
    }
  };
  options.on_answer = [&](const std::string& target, const rpc::HttpResponse* answer,
                          env::Duration took) { answers.add(target, answer, took); };
  serve::Crowd crowd(io, std::move(options));

  // Whoever is not done a while after the end is left alone.
  constexpr double kGrace_s = 30;
  double all_here_s = 0;
  while (!io.stopped() && line.elapsed_s() < lasts_s + kGrace_s) {
    io.run_for(std::chrono::milliseconds(500));
    all_here_s = all_here_s == 0 && crowd.here() == users ? line.elapsed_s() : all_here_s;
    line.show(static_cast<std::uint64_t>(std::min(line.elapsed_s(), lasts_s) * 1000),
              static_cast<std::uint64_t>(lasts_s * 1000),
              fmt::format("{} users, {} requests, {} without an answer", crowd.here(),
                          answers.requests(), answers.unanswered()));
  }
  const double took_s = line.elapsed_s();
  line.clear();
  if (!crowd.failure().empty()) {
    throw faults::InputError(choice.url + ": " + crowd.failure());
  }
  traces::say("Users          {}, of whom {} finished what they wanted\n", users, crowd.done());
  traces::say("Signed in      {} within {:.1f} s\n", crowd.here(),
              all_here_s > 0 ? all_here_s : took_s);
  answers.print(took_s);
  if (pace.busiest() > 0) {
    traces::say("Busiest        {:.1f} purchases per second for ten seconds\n", pace.busiest());
  }
  return twin && twin->compare(answers, crowd.names()) != 0 ? kNonDeterminism : kHolds;
}

}  // namespace

void add_load(CLI::App& program, Action& action) {
  auto choice = std::make_shared<LoadChoice>();
  CLI::App* load =
      program.add_subcommand("load",
                             "Let simulated users buy tickets from a lottery that `drawproof "
                             "serve` runs on this machine,\n"
                             "and see what the machine carries. Each signs up, so accounts remain");
  load->add_option("url", choice->url, "Address of the website")->capture_default_str();
  CLI::Option* users =
      load->add_option("--users", choice->users, "How many")
          ->check(CLI::Range(1, 10'000))
          ->capture_default_str();
  CLI::Option* time = load->add_option("--time", choice->time, "For how long, such as 30s or 5m")
                          ->capture_default_str();
  CLI::Option* pause =
      load->add_option("--pause", choice->pause,
                       "How long each waits between two purchases, on average; at least 100ms")
          ->capture_default_str();
  CLI::Option* scenario =
      load->add_option(
              "--scenario", choice->scenario,
              "Send the users of this scenario (website), and compare what each hears with "
              "what they hear in a simulated universe. The exit code is 4 if it differs")
          ->excludes(users)
          ->excludes(time)
          ->excludes(pause);
  load->add_option("--seed", choice->seed, "The seed of that universe")
      ->needs(scenario)
      ->capture_default_str();
  load->add_option("--record", choice->record,
                   "Append what the users did and saw to this file, for `audit --record`");
  load->callback([choice, &action] { action = [choice] { return run(*choice); }; });
}

}  // namespace cli
