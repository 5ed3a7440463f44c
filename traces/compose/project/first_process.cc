#include "traces/compose/project/first_process.h"

#include <algorithm>
#include <cctype>
#include <csignal>
#include <cstring>

namespace compose {
namespace {

// In the order of their numbers.
const Words kCapabilities{"CHOWN",
                          "DAC_OVERRIDE",
                          "DAC_READ_SEARCH",
                          "FOWNER",
                          "FSETID",
                          "KILL",
                          "SETGID",
                          "SETUID",
                          "SETPCAP",
                          "LINUX_IMMUTABLE",
                          "NET_BIND_SERVICE",
                          "NET_BROADCAST",
                          "NET_ADMIN",
                          "NET_RAW",
                          "IPC_LOCK",
                          "IPC_OWNER",
                          "SYS_MODULE",
                          "SYS_RAWIO",
                          "SYS_CHROOT",
                          "SYS_PTRACE",
                          "SYS_PACCT",
                          "SYS_ADMIN",
                          "SYS_BOOT",
                          "SYS_NICE",
                          "SYS_RESOURCE",
                          "SYS_TIME",
                          "SYS_TTY_CONFIG",
                          "MKNOD",
                          "LEASE",
                          "AUDIT_WRITE",
                          "AUDIT_CONTROL",
                          "SETFCAP",
                          "MAC_OVERRIDE",
                          "MAC_ADMIN",
                          "SYSLOG",
                          "WAKE_ALARM",
                          "BLOCK_SUSPEND",
                          "AUDIT_READ",
                          "PERFMON",
                          "BPF",
                          "CHECKPOINT_RESTORE"};

// Docker takes such names in any case, and with or without their prefix.
std::string bare_name(std::string name, std::string_view prefix) {
  std::ranges::transform(name, name.begin(), [](unsigned char c) { return std::toupper(c); });
  return name.substr(name.starts_with(prefix) ? prefix.size() : 0);
}

struct NamedCapabilities {
  bool has_all = false;
  std::uint64_t others = 0;
};

NamedCapabilities read_capabilities(const Value& list) {
  NamedCapabilities named;
  for (const Value& item : list.items()) {
    const std::string name = bare_name(item.text(), "CAP_");
    if (const auto found = std::ranges::find(kCapabilities, name); found != kCapabilities.end()) {
      named.others |= std::uint64_t{1} << (found - kCapabilities.begin());
    } else if (name == "ALL") {
      named.has_all = true;
    } else {
      item.expected("ALL, or a capability such as NET_ADMIN");
    }
  }
  return named;
}

int read_signal(const Value& keys, const std::string& of_image) {
  const Value given = keys["stop_signal"];
  constexpr int kFirstRealTime = 34;
  constexpr int kLast = 64;
  const std::string name = bare_name(given.text_or(of_image.empty() ? "TERM" : of_image), "SIG");
  for (int signal = 1; signal <= kLast; ++signal) {
    const char* const short_name = ::sigabbrev_np(signal);
    if (name == std::to_string(signal) || (short_name != nullptr && name == short_name) ||
        (signal == kFirstRealTime && name == "RTMIN") ||
        (signal > kFirstRealTime && name == "RTMIN+" + std::to_string(signal - kFirstRealTime))) {
      return signal;
    }
  }
  if (!given) {
    keys.fail("expected a signal such as SIGINT as the StopSignal of its image, got " + of_image);
  }
  given.expected("a signal such as SIGINT");
}

}  // namespace

void read_first_process(const Value& keys, const std::string& image_signal,
                        guests::Program& program) {
  program.container = {.has_init = keys["init"].is_true(),
                       .stop_signal = read_signal(keys, image_signal)};
  const NamedCapabilities added = read_capabilities(keys["cap_add"]);
  const NamedCapabilities dropped = read_capabilities(keys["cap_drop"]);
  if (added.has_all) {
    program.capabilities = ((std::uint64_t{1} << kCapabilities.size()) - 1) & ~dropped.others;
  } else if (dropped.has_all) {
    program.capabilities = added.others;
  } else {
    program.capabilities = (guests::kDefaultCapabilities & ~dropped.others) | added.others;
  }
}

}  // namespace compose
