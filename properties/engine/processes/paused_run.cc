#include "properties/engine/processes/paused_run.h"

#include <sys/prctl.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <ctime>

#include "properties/engine/processes/snapshot.h"
#include "simnet/world.h"

namespace traces {
namespace {

// A brief move lasts a few times as long as it took to fork its process, but at least this long.
constexpr std::int64_t kShortestMove_us = 50'000;
constexpr int kMovePerFork = 4;

// Tells when some files of a disk have changed.
class FileWatch {
 public:
  FileWatch(const LiveRun& run, const std::string& host, std::string prefix)
      : run_(run),
        host_(*run.world.find(host)),
        prefix_(std::move(prefix)),
        activity_(activity()),
        hash_(hash()),
        changes_(changes()) {}

  bool has_changed() {
    return changes() != changes_ ||
           (std::exchange(activity_, activity()) != activity() && hash() != hash_);
  }

 private:
  std::int64_t changes() const {
    const auto open = run_.open_database ? run_.open_database(host_.name(), prefix_) : std::nullopt;
    return open ? open->changes : -1;
  }

  std::uint64_t activity() const {
    const simnet::Disk* const disk = host_.used_disk();
    return disk == nullptr ? 0 : disk->stats().calls + disk->epoch();
  }

  std::uint64_t hash() const {
    std::string hashes;
    const simnet::Disk* const disk = host_.used_disk();
    for (const std::string& file : disk == nullptr ? std::vector<std::string>() : disk->files()) {
      if (file.starts_with(prefix_)) {
        const auto bytes = disk->image(file)->live();
        hashes += file + std::to_string(simnet::hash_bytes(
                             {reinterpret_cast<const char*>(bytes.data()), bytes.size()}));
      }
    }
    return simnet::hash_bytes(hashes);
  }

  const LiveRun run_;
  const simnet::Host& host_;
  const std::string prefix_;
  std::uint64_t activity_;
  const std::uint64_t hash_;
  const std::int64_t changes_;
};

class PausedRun {
 public:
  PausedRun(const Replays::Options& options, Channel channel)
      : options_(options), channel_(std::move(channel)) {}

  void serve() {
    RunHow how = options_.how;
    how.heeds_interrupts = false;
    how.between = [this](const LiveRun& run, simnet::Time next) {
      position_ = {run.world.digest().events(), run.world.now(), next};
      while (!is_finishing_ && must_pause()) {
        pause(run);
      }
    };
    limit_time();
    reply(options_.run(how)());
  }

 private:
  std::int64_t now_us() const { return options_.clock_us ? options_.clock_us() : 0; }

  bool must_pause() {
    return position_.events >= stop_.events || position_.next >= stop_.before ||
           (watch_ && watch_->has_changed()) ||
           (brief_until_us_ && position_.events > moved_from_ && now_us() > *brief_until_us_);
  }

  // Returns with an order to go on.
  void pause(const LiveRun& run) {
    watch_.reset();
    brief_until_us_.reset();
    reply({});
    for (;;) {
      Channel of_copy;
      const std::optional<std::string> text = channel_.receive(&of_copy);
      if (!text) {
        leave(run);
      }
      const Json order = Json::parse(*text);
      limit_time();
      if (order.contains("fork")) {
        fork_to(run, std::move(of_copy));
      } else if (order.contains("measure")) {
        reply(std::to_string(private_bytes(run.world)));
      } else if (order.contains("branch")) {
        is_finishing_ = true;  // so the events that an answer runs do not pause it again
        reply({});
      } else if (order.contains("ask")) {
        reply(options_.answer(run, order.at("ask")));
      } else {
        go_on(run, order);
        return;
      }
    }
  }

  void go_on(const LiveRun& run, const Json& order) {
    stop_ = {};
    if (order.contains("go")) {
      stop_ = {order.at("go"), simnet::Time(simnet::Duration(order.at("before")))};
      if (order.at("briefly")) {
        moved_from_ = position_.events;
        brief_until_us_ = now_us() + std::max(kShortestMove_us, kMovePerFork * forking_us_);
      }
    } else if (order.contains("change")) {
      watch_.emplace(run, order.at("change"), order.at("prefix"));
    } else {
      options_.answer(run, order.at("finish"));
      is_finishing_ = true;
    }
  }

  void fork_to(const LiveRun& run, Channel of_copy) {
    const std::int64_t began_us = now_us();
    make_snapshot(run.world);
    std::erase_if(copies_, [](pid_t copy) { return waitpid(copy, nullptr, WNOHANG) != 0; });
    if (const pid_t copy = fork(); copy > 0) {
      copies_.push_back(copy);
    } else if (copy == 0) {
      copies_.clear();
      prctl(PR_SET_PDEATHSIG, SIGKILL);
      channel_ = std::move(of_copy);
      reported_ = 0;
      if (!resume_snapshot(run.world)) {
        std::_Exit(EXIT_FAILURE);
      }
      forking_us_ = now_us() - began_us;
    }
  }

  // Its copies would die with it.
  [[noreturn]] void leave(const LiveRun& run) const {
    discard_snapshot(run.world);
    for (const pid_t copy : copies_) {
      while (waitpid(copy, nullptr, 0) < 0 && errno == EINTR) {
      }
    }
    std::_Exit(EXIT_SUCCESS);
  }

  void limit_time() const {
    const itimerval limit{{}, {options_.limit_s, 0}};
    setitimer(ITIMER_PROF, &limit, nullptr);
  }

  void reply(const std::string& text) {
    const std::clock_t now = std::clock();
    const Json head =
        Json::array({position_.events, position_.now.time_since_epoch().count(),
                     position_.next.time_since_epoch().count(),
                     static_cast<double>(now - std::exchange(reported_, now)) / CLOCKS_PER_SEC});
    channel_.send(head.dump() + "\n" + text);
  }

  const Replays::Options& options_;
  Channel channel_;
  std::vector<pid_t> copies_;
  Position position_;
  Stop stop_{.events = 0};
  std::optional<FileWatch> watch_;
  std::optional<std::int64_t> brief_until_us_;
  std::uint64_t moved_from_ = 0;  // events
  std::int64_t forking_us_ = 0;
  bool is_finishing_ = false;
  std::clock_t reported_ = 0;
};

}  // namespace

void serve_paused_run(const Replays::Options& options, Channel channel) {
  std::signal(SIGINT, SIG_IGN);  // whoever gives the orders decides
  PausedRun(options, std::move(channel)).serve();
}

}  // namespace traces
