// Does what no guest may do, or what no program survives.
//
// usage: offender WHAT
#include <sys/msg.h>
#include <sys/socket.h>

#undef NDEBUG
#include <cassert>
#include <cerrno>
#include <cstdlib>
#include <iostream>
#include <random>
#include <stdexcept>
#include <string>

namespace {

[[gnu::noinline]] void count_for_ever() {
  volatile bool stop = false;
  while (!stop) {
  }
}

[[gnu::noinline]] int fill_stack(int pages) {
  volatile char page[4096] = {};
  return pages == 0 ? 0 : fill_stack(pages - 1) + page[0];
}

}  // namespace

int main(int, char** arguments) {
  const std::string what = arguments[1];
  if (what == "random") {
    std::cout << std::random_device()() << ' ' << std::random_device()() << std::endl;
  } else if (what == "null") {
    *static_cast<volatile int*>(nullptr) = 1;
  } else if (what == "throw") {
    throw std::runtime_error("nobody catches this");
  } else if (what == "abort") {
    std::abort();
  } else if (what == "exit") {
    std::exit(7);
  } else if (what == "deep") {
    return fill_stack(5000);
  } else if (what == "queue") {
    std::cout << "begins" << std::endl;
    ::msgget(IPC_PRIVATE, 0600);
  } else if (what == "peek") {
    char byte = 0;
    const int udp = ::socket(AF_INET, SOCK_DGRAM, 0);
    return ::recv(udp, &byte, 1, MSG_PEEK | MSG_DONTWAIT) < 0 ? errno : 0;
  } else if (what == "compute") {
    count_for_ever();
  } else if (what == "assert") {
    assert(what == "never");
  }
}
