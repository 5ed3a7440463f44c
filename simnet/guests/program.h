// A program that runs unchanged in the simulated world. It was written for the operating system and
// has a main().
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "simnet/guests/lock_attempt.h"
#include "simnet/host.h"

namespace guests {

// Whether the host starts a program again that has ended by itself. One that was killed always is.
enum class Restart { never, on_failure, always };

// What a container changes about its first process.
struct Container {
  // False: the program is process 1. It then inherits all orphans, and ignores each signal for
  // which it has no handler. True: an init does that, as with `docker run --init`.
  bool has_init = false;
  int stop_signal = 15;  // what it gets when an operator asks it to end; 15 is SIGTERM
};

// Docker's default, with one bit for each of capabilities(7).
inline constexpr std::uint64_t kDefaultCapabilities = 0xa804'25fb;

// What a guest sees of a real file, in place of what this machine says.
struct FileAttributes {
  unsigned user = 0;
  unsigned group = 0;
  std::optional<unsigned> permissions = {};  // null: those of the real file
};

// What the guests of one world need to see each other's files (kernel/files/shared_folders.h).
class SharedFolders;
std::shared_ptr<SharedFolders> make_shared_folders();

// Stands between a guest and a connection that it makes, as a proxy on its own machine would. It
// takes no time.
class Tunnel {
 public:
  struct Output {
    std::string to_guest;
    std::string to_peer;
    std::string failure = {};  // what has gone wrong, for Program::on_gap
  };

  virtual ~Tunnel() = default;
  virtual std::uint16_t peer_port() const = 0;  // in place of the one that the guest has named
  virtual Output from_guest(std::string_view bytes) = 0;
  // These return bytes for the guest.
  virtual std::string from_peer(std::string_view bytes) = 0;
  virtual std::string peer_ends() = 0;
};

// What takes the place of the first bytes that a guest writes on a connection.
struct Opening {
  std::string to_peer;   // of the same length. Empty: nothing is sent
  std::string to_guest;  // only if nothing is sent: what it reads as the answer
};

struct Program {
  std::string file;                         // a program or a script
  std::vector<std::string> arguments = {};  // without the program's name
  std::string input = {};                   // for its standard input
  bool input_ends = true;  // false: whoever reads on waits for ever, as for a person who is silent
  // Called with what it writes to its standard output and to its standard error. May be empty.
  std::function<void(simnet::Host&, std::string_view text)> on_output = {};
  // Called when main() returns, or calls exit(). Processes that it has started go on, unless the
  // host starts it again. May be empty.
  std::function<void(simnet::Host&, int code)> on_exit = {};
  // How long it may compute without calling the system, in seconds of processor time. Then it dies.
  int patience_s = 20;
  // Null: never, but on_failure in a trial.
  std::optional<Restart> restart = {};
  // Entries such as "LANG=C". Null: that of the real process.
  std::optional<std::vector<std::string>> environment = {};
  // Put on the disk before each start unless they are there, by path. A folder ends with "/".
  std::map<std::string, std::string> files = {};
  // False: a power loss may take a new file until its folder was synced, as fsync(2) says. True:
  // syncing the file is enough, and names change on the medium in their order, as on ext4.
  bool sync_keeps_name = false;
  // Called once when all of its threads wait for each other, with where they stand. May be empty.
  std::function<void(simnet::Host&, const std::string& where)> on_hang = {};
  // Called before `on_exit` with each descriptor above 2 that it has not closed. May be empty.
  std::function<void(simnet::Host&, int descriptor)> on_left_open = {};
  // Whose ids it starts with, and who owns all files that no guest has made. 0 is root.
  unsigned user = 65'534;
  unsigned group = 65'534;
  // Called when a fault kills or pauses one of its processes, with its name and id. May be empty.
  std::function<void(simnet::Host&, simnet::ProcessFault, const std::string& process)>
      on_process_fault = {};
  // The folders of the real machine that it sees as "/", such as unpacked packages. Of two files
  // with one path, that in the earlier folder counts.
  std::vector<std::string> roots = {"/"};
  // Real files and folders that it sees at other paths, by those paths. Empty: an empty folder.
  std::map<std::string, std::string> mounts = {};
  // Its working folder. If there is one, `file` is a name in its own world, and without a slash it
  // is looked for along its PATH.
  std::string folder = {};
  std::string hostname = {};  // empty: the name of its host
  // Files whose content goes to a function, by path. Each open(2) gets a copy of the function.
  std::map<std::string, std::function<void(simnet::Host&, std::string_view text)>> sinks = {};
  // Called with the real path of each real file that it opens. May be empty.
  std::function<void(const std::string& path)> on_real_file = {};
  // Called when an operator asks it to end. May be empty.
  std::function<void(simnet::Host&)> on_terminate = {};
  // Null: its process ids follow from the seed, and differ from start to start.
  std::optional<Container> container = {};
  std::vector<unsigned> other_groups = {};            // supplementary ones
  std::uint64_t capabilities = kDefaultCapabilities;  // its bounding set, which root has
  // Called when it meets a gap of the simulation and may go on, once for each start and gap:
  // "pidfd_open() answers ENOSYS", or "/proc/zoneinfo is missing". May be empty.
  std::function<void(simnet::Host&, const std::string& gap)> on_gap = {};
  // Called when it makes or accepts a connection, or sends a datagram. May be empty.
  std::function<void(simnet::Host&)> on_network_use = {};
  // Asked before a thread opens an Internet socket. While it returns true, the thread waits, and it
  // is asked again each millisecond. May be empty.
  std::function<bool(simnet::Host&)> holds_sockets = {};
  // Called before a process tries to take a record lock. May be empty.
  std::function<void(simnet::Host&, const std::shared_ptr<LockAttempt>&)> before_lock = {};
  // Folders that each start finds empty, as with tmpfs(5).
  std::set<std::string> memory_folders = {};
  // Asked for each real file that it looks at. Null: it belongs to `user`. May be empty.
  std::function<std::optional<FileAttributes>(const std::string& real_path)> attributes_of = {};
  // Asked for each regular one. Null: it sees the real content. May be empty.
  std::function<std::optional<std::string>(const std::string& path, const std::string& real_path)>
      content_of = {};
  // For some of `mounts`, the name of what is mounted there. It sees the changes of all guests with
  // the same `shared_folders` that mount this name, or one with "/" and more behind it.
  std::map<std::string, std::string> shared_mounts = {};
  std::shared_ptr<SharedFolders> shared_folders = {};
  // Asked for each connection that it makes. Null: it has none. May be empty.
  std::function<std::unique_ptr<Tunnel>(simnet::HostId peer, std::uint16_t port)> tunnel_to = {};
  // Called with each name or address that it asks for, and that no host has. May be empty.
  std::function<void(const std::string& name)> on_unknown_host = {};
  // Real paths, without links, that it does not see below one of its `mounts`.
  std::set<std::string> hidden_paths = {};
  // Asked at its first write on each TCP connection with another host. Null: the bytes stay as they
  // are. May be empty.
  std::function<std::optional<Opening>(simnet::Host&, const simnet::TcpEnd&, std::string_view)>
      rewrite_opening = {};
  // True makes system calls faster. Only drawproof's own code may then run in the simulator's
  // process, because RDTSC stays forbidden there between the turns of the guest.
  bool is_simulator_alone = false;
  std::string more_hosts = {};  // lines for /etc/hosts
  // Ports of 127.0.0.1 that lead to a port of another host, as those that Docker publishes.
  std::map<std::uint16_t, boost::asio::ip::tcp::endpoint> forwarded_ports = {};
  std::set<std::string> read_only_mounts = {};  // some of `mounts`, and "/" for all that is in none
};

// Whether this entry of World::aborts() is about a guest that had to be stopped.
inline bool never_waits(std::string_view abort) {
  return abort.starts_with("it computes for ever") || abort.starts_with("it spins");
}

// One start of a guest.
class Started {
 public:
  // `code`: of its exit; 128 and the signal that has ended it; 127: it cannot start.
  using OnEnd = std::function<void(int code, const std::string& output)>;
  virtual ~Started() = default;
  // Starts a further process, as `docker exec` does, and kills it after `patience`. `on_end` is not
  // called if the guest ends first.
  virtual void execute(std::vector<std::string> command, simnet::Duration patience,
                       OnEnd on_end) = 0;
  // Draws again how often its threads take turns, which is otherwise drawn once for each start.
  virtual void redraw_scheduling() {}
  // Of all its processes so far. Unlike processor time, that is the same on every real machine.
  virtual std::uint64_t system_calls() const { return 0; }

  // The standard streams of a process that a person talks to.
  struct Streams {
    // Returns how many bytes it has put there; 0 at the end of the input, and -EAGAIN while there
    // is none. It is called without room to ask which of these applies.
    std::function<long(std::span<char> into)> read;
    std::function<void(std::string_view text)> write;
  };
  // As execute(), without a time limit. Call the result when there is new input.
  virtual std::function<void()> attach(std::vector<std::string> /*command*/, Streams /*streams*/,
                                       std::function<void(int code)> on_end) {
    on_end(127);
    return [] {};
  }
  // A further process, and how it differs from the first one.
  struct Command {
    std::vector<std::string> words;
    std::vector<std::string> environment = {};  // further entries
    std::string folder = {};                    // empty: the same
    std::optional<std::pair<unsigned, unsigned>> user_and_group = {};
  };
  // As attach(), without input. Call the result to kill it and its children.
  virtual std::function<void()> launch(Command /*command*/,
                                       std::function<void(std::string_view)> /*on_output*/,
                                       std::function<void(int code)> on_end) {
    on_end(127);
    return [] {};
  }
  // A line for each process, and below it the system call and functions in which its threads stand.
  virtual std::vector<std::string> threads() const { return {}; }
};

// For a task of the host, which keeps the result until it stops. `restart` has no effect. Errors:
// std::runtime_error if it cannot be loaded.
std::shared_ptr<Started> start_program(simnet::Host& host, const Program& program);

// A shared library with the functions that Antithesis's SDKs look for in libvoidstar.so. It
// appends their messages to kAssertionsPath.
std::string_view assertion_library();
inline constexpr const char* kAssertionsPath = "/run/drawproof/sdk.jsonl";

// For Host::set_program(). Each start of the host begins with fresh static variables.
// A guest that cannot be loaded at first ends the real process, with a message.
simnet::Host::Program run(Program program);

}  // namespace guests
