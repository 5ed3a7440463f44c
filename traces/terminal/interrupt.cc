#include "traces/terminal/interrupt.h"

#include <csignal>

namespace terminal {
namespace {

volatile std::sig_atomic_t caught = 0;

extern "C" void on_signal(int signal) {
  caught = 1;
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

}  // namespace terminal
