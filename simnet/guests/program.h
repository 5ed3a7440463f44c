// A program that runs unchanged in the simulated world. It was written for the operating system and
// has a main().
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "simnet/host.h"

namespace guests {

// Whether the host starts a program again that has ended by itself. One that was killed always is.
enum class Restart { never, on_failure, always };

struct Program {
  std::string file;                         // a program, a script, or a module (guest.cmake)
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

  // The rest is not for modules.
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
};

// Whether this entry of World::aborts() is about a guest that had to be stopped.
inline bool never_waits(std::string_view abort) {
  return abort.starts_with("it computes for ever") || abort.starts_with("it spins");
}

// For Host::set_program(). Each start of the host begins with fresh static variables.
// A guest that cannot be loaded at first ends the real process, with a message.
simnet::Host::Program run(Program program);

}  // namespace guests
