// One simulated universe: virtual time, the event queue, the hosts and the network. Time jumps from
// event to event, and nothing outside moves it. The same seed and the same calls give the same
// digest. Only one World at a time may use SQLite, because SQLite's default VFS is global.
//
// Guarantees:
// - Order. Events run in the order of their times, and events of the same time in the order in
//   which they were scheduled. A completion handler is never called inside the function that
//   started the operation. When an action of the world completes an operation (a packet arrives, a
//   connection is reset), the handler runs directly after that action and before any other event,
//   unless the process is paused or busy.
// - A crash runs no code of the process, except destructors. Every coroutine frame of the process
//   is destroyed, whatever it waits for. What its destructors send to the network, write to the
//   disk or report to observers is dropped. Only the disk survives.
// - A task is atomic. A task of a host runs to its end at one instant of virtual time. Disk calls
//   make the process busy: packets that it sends afterwards leave, and its next event runs, when
//   the call would be done. A crash during this time counts as one after the whole task. The power
//   can also be cut during a disk call; then nothing that the rest of the task does leaves the
//   machine.
// - TCP. Bytes arrive in order, once and completely, despite loss, duplication and reordering. When
//   a process dies, its peers get a reset; when a machine loses power, they hear nothing. A segment
//   for a connection that no longer exists is answered by a reset, also after a restart. A program
//   with unacknowledged data gets `timed_out` after 15 to 18 s. A program that only reads is told
//   nothing.
// - Asio's rules hold for completion tokens, associated executors and allocators, cancellation
//   slots and destruction. A cancelled operation ends at once and has had no effect. The tests of
//   `tests/simnet/net` run on these types and on Asio's own types over loopback.
// - Independent choices. Every random choice has a label, and its number is a hash of seed and
//   label (`tape.h`). A fault on one link therefore does not change the packets of another.
// - Faults can be undone. Rules on links and faults of disks can be removed at any time; a disk
//   then has its true bytes again.
//
// Determinism:
// - A new purpose of random numbers needs a new label. Never add another draw under an existing
//   label.
// - The digest covers each executed event, sync and emitted event. The same seed gives the same
//   digest in any process, with any compiler and at any optimisation level, as `tests/determinism`
//   and `tests/matrix` check.
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "simnet/digest.h"
#include "simnet/event_queue.h"
#include "simnet/host.h"
#include "simnet/journal.h"
#include "simnet/names.h"
#include "simnet/network.h"
#include "simnet/random.h"
#include "simnet/tap.h"
#include "simnet/tape.h"
#include "simnet/task.h"
#include "simnet/vfs.h"

namespace simnet {

// A process that ended by itself: by an exception that nobody caught, or because it
// asked to be stopped (request_stop) for the reason given.
struct Abort {
  Time at;
  std::string host;
  std::string what;
  bool is_unsupported = false;  // no fault of the process: it needs what is not simulated
};

struct WorldStatistics {
  std::uint64_t boots = 0;
  std::uint64_t process_crashes = 0;
  std::uint64_t power_losses = 0;
  std::uint64_t power_cuts = 0;  // of the losses, those inside a disk call
  std::uint64_t fail_stops = 0;
  std::uint64_t exits = 0;  // processes that ended because they were asked to
};

class World {
 public:
  explicit World(std::uint64_t seed);
  ~World();
  World(const World&) = delete;
  World& operator=(const World&) = delete;

  // The world that was created or made current last; null if that one is gone.
  static World* current() { return current_; }
  void make_current() { current_ = this; }

  std::uint64_t seed() const { return seed_; }
  Time now() const { return now_; }
  Network& network() { return network_; }
  Names& names() { return names_; }
  // What the wall clocks of guests show at the time 0, since 1970. Set it before a guest starts.
  std::chrono::seconds date() const { return date_; }
  void set_date(std::chrono::seconds date) { date_ = date; }
  Tape& tape() { return tape_; }
  const Tape& tape() const { return tape_; }
  const Digest& digest() const { return digest_; }
  EventQueue& queue() { return queue_; }
  // SQLite on the hosts' disks. Created at the first call.
  Vfs& vfs();
  // The host whose task is running; null outside of any task.
  const Host* running_host() const { return running_; }

  // Adds an event at the present time to the digest and to the journal, if there is one. `host` is
  // 0 for the world itself.
  void note(HostId host, EventKind kind, std::uint64_t payload) {
    digest_.fold(now_, host, kind, payload);
    if (journal_ != nullptr) {
      journal_->note({now_, host, kind, payload, tape_.draws()});
    }
  }
  // Records every event in `journal` from now on; null ends this.
  void set_journal(Journal* journal) { journal_ = journal; }
  // Reports packets and processes to `tap` from now on; null ends this. REQUIRES: `tap` outlives
  // the world.
  void set_tap(Tap* tap) { tap_ = tap; }
  Tap* tap() const { return tap_; }
  // Calls `between` before each event, with its time. It may look at the world, cancel() and fork.
  void set_between(std::function<void(Time next)> between) { between_ = std::move(between); }
  // From now on `watcher` is called after each task of a host. It may stop that host.
  void after_tasks(std::function<void(Host&)> watcher) {
    after_tasks_.push_back(std::move(watcher));
  }
  // A random stream for code that uses the world. Each name has its own.
  Random stream(std::string_view name) const { return Random(root_.child(name)); }
  StreamKey root_key() const { return root_; }

  Host& add_host(HostOptions options);
  Host& host(HostId id) { return *hosts_[id - 1]; }
  Host* find(std::string_view name);
  // Called when a host is destroyed: SQLite must not find its disk any more.
  void forget_disk(Host& host);
  const std::vector<std::unique_ptr<Host>>& hosts() const { return hosts_; }

  // Schedules an action of the world itself. A time before now() means now().
  template <class Function>
  void at(Time when, EventKind kind, HostId host, std::uint64_t payload, Function function) {
    auto task = std::make_unique<FunctionTask<Function>>(std::move(function));
    task->kind = kind;
    task->host = host;
    task->payload = payload;
    schedule(when, std::move(task));
  }
  template <class Function>
  void at(Time when, Function function) {
    at(when, EventKind::world, 0, 0, std::move(function));
  }
  void schedule(Time when, std::unique_ptr<Task> task) {
    queue_.push(std::max(when, now_), std::move(task));
  }
  // The run goes on as if this action had never been scheduled. REQUIRES: it has not run.
  void cancel(Task& action) {
    action.spend();
    queue_.count_spent();
  }

  // Called by Host: runs a task that is due. REQUIRES: it has a context.
  void execute(Task& task);

  // True inside an action of the world itself. Operations that such an action completes are given
  // to follow(). They run in this order directly after the action, as part of its event.
  bool in_own_task() const { return in_own_task_; }
  void follow(std::unique_ptr<Task> task) {
    task->add_entry();
    following_.push_back(task.release());
  }

  // Runs the next event. Returns false if there is none.
  bool step();
  // Runs every event up to and including `until`; then now() == until.
  void run_until(Time until);
  // The same, but stops after `events` events and returns false if some are left. For callers that
  // must stay responsive even if a program runs for ever without time passing.
  bool run_until(Time until, std::uint64_t events);

  WorldStatistics& statistics() { return statistics_; }
  std::vector<Abort>& aborts() { return aborts_; }
  std::vector<Abort>& fail_stops() { return fail_stops_; }

 private:
  static World* current_;
  bool step_until(Time until);
  void run_host_task(Task& task);
  void run_own_task(Task& task);
  void run_following();
  void run_now(Task& task);

  const std::uint64_t seed_;
  std::chrono::seconds date_ = kUsualDate;
  const StreamKey root_;
  Time now_{};
  Tape tape_;
  Digest digest_;
  Journal* journal_ = nullptr;
  Tap* tap_ = nullptr;
  std::function<void(Time)> between_;
  std::vector<std::function<void(Host&)>> after_tasks_;
  const Host* running_ = nullptr;
  bool in_own_task_ = false;
  std::vector<Task*> following_;  // each with an entry of the task
  EventQueue queue_;
  std::unique_ptr<Vfs> vfs_;
  Network network_;
  Names names_;
  std::vector<std::unique_ptr<Host>> hosts_;
  std::map<std::string, HostId, std::less<>> host_names_;
  WorldStatistics statistics_;
  std::vector<Abort> aborts_;
  std::vector<Abort> fail_stops_;
};

}  // namespace simnet
