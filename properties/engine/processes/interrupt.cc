#include "properties/engine/processes/interrupt.h"

#include <csignal>
#include <cstdlib>

namespace terminal {
namespace {

volatile std::sig_atomic_t caught = 0;
volatile std::sig_atomic_t code_at_sigterm = 0;

extern "C" void exit_at_signal(int /*signal*/) { std::_Exit(code_at_sigterm); }

extern "C" void on_signal(int signal) {
  caught = signal;
  std::signal(signal, SIG_DFL);
}

}  // namespace

void catch_interrupts() {
  std::signal(SIGINT, on_signal);
  std::signal(SIGTERM, on_signal);
}

void catch_next_ctrl_c() {
  caught = 0;
  std::signal(SIGINT, on_signal);
}

bool interrupted() { return caught != 0; }

bool terminated() { return caught == SIGTERM; }

void exit_at_sigterm(int code) {
  code_at_sigterm = code;
  std::signal(SIGTERM, exit_at_signal);
}

}  // namespace terminal
