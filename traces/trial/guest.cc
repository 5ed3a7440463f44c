#include "traces/trial/guest.h"

#include <map>
#include <memory>

namespace trial {
namespace {

// Joins what is printed to lines. One program may run on several hosts, and start several times.
class Lines {
 public:
  Lines(Run& run, OnLine on_line, OnLine on_rest)
      : run_(run), on_line_(std::move(on_line)), on_rest_(std::move(on_rest)) {}

  void add(simnet::Host& host, std::string_view text) {
    std::string& line = unfinished_of(host);
    for (const char c : text) {
      if (c == '\n') {
        tell(host, std::exchange(line, {}), on_line_);
      } else {
        line += c;
      }
    }
  }

  // The last line of a program need not have a line break.
  void finish(simnet::Host& host) {
    if (std::string& line = unfinished_of(host); !line.empty()) {
      tell(host, std::exchange(line, {}), on_rest_);
    }
  }

 private:
  std::string& unfinished_of(const simnet::Host& host) {
    return unfinished_[{host.id(), host.incarnation()}];
  }

  void tell(simnet::Host& host, const std::string& line, const OnLine& then) {
    run_.tell_printed(host, line);
    if (then) {
      then(host, line);
    }
  }

  Run& run_;
  const OnLine on_line_;
  const OnLine on_rest_;
  std::map<std::pair<simnet::HostId, std::uint32_t>, std::string> unfinished_;
};

}  // namespace

guests::Program told(Run& run, guests::Program program, OnLine on_line, OnLine on_rest) {
  const auto lines = std::make_shared<Lines>(run, std::move(on_line), std::move(on_rest));
  program.on_output = [lines, then = std::move(program.on_output)](simnet::Host& host,
                                                                   std::string_view text) {
    lines->add(host, text);
    if (then) {
      then(host, text);
    }
  };
  program.on_exit = [&run, lines, then = std::move(program.on_exit)](simnet::Host& host, int code) {
    lines->finish(host);
    run.tell(host, "ends with code " + std::to_string(code));
    if (then) {
      then(host, code);
    }
  };
  program.on_hang = [&run, then = std::move(program.on_hang)](simnet::Host& host,
                                                              const std::string& where) {
    run.tell(host, "hangs, because its threads wait for each other: " + run.cleaned(where));
    if (then) {
      then(host, where);
    }
  };
  program.on_process_fault = [&run, then = std::move(program.on_process_fault)](
                                 simnet::Host& host, simnet::ProcessFault fault,
                                 const std::string& process) {
    const char* const what = fault == simnet::ProcessFault::kill ? " killed" : " paused";
    run.tell(host, "has its process " + run.cleaned(process) + what);
    if (then) {
      then(host, fault, process);
    }
  };
  program.on_gap = [&run, then = std::move(program.on_gap)](simnet::Host& host,
                                                            const std::string& gap) {
    run.met_gap(host, gap);
    if (then) {
      then(host, gap);
    }
  };
  return program;
}

}  // namespace trial
