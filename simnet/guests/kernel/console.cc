#include "simnet/guests/kernel/console.h"

#include <unistd.h>

#include "simnet/guests/kernel/memory/counter_ban.h"
#include "simnet/guests/program.h"

namespace guests::kernel {

Console::Console(Machine machine, const Program& program)
    : machine_(machine), program_(program), unread_(program.input) {}

// The standard output is a terminal, so that the C library writes each line at once.
Device::Behaviour Console::device(int number) {
  return {std::bind_front(&Console::read, this), std::bind_front(&Console::write, this, number),
          true, number == STDOUT_FILENO};
}

long Console::read(std::span<char> into) {
  if (unread_.empty() && !program_.input_ends) {
    return -EAGAIN;
  }
  const std::size_t bytes = unread_.copy(into.data(), into.size());
  unread_.remove_prefix(bytes);
  return static_cast<long>(bytes);
}

void Console::write(int number, std::string_view text) {
  if (number == STDERR_FILENO) {
    if (machine_.now() - std::exchange(last_error_at_, machine_.now()) >
        std::chrono::milliseconds(2)) {
      last_error_.clear();
    }
    last_error_ += text;
  }
  if (program_.on_output) {
    lift_counter_ban();
    program_.on_output(machine_.host(), text);
  }
}

std::string Console::reason_for_abort() const {
  const bool is_recent = machine_.now() - last_error_at_ < std::chrono::seconds(1);
  const std::string_view printed = is_recent ? last_error_ : std::string_view();
  const auto between = [&](std::string_view before, std::string_view after) {
    const std::size_t at = printed.rfind(before);
    const std::string_view rest = at == printed.npos ? "" : printed.substr(at + before.size());
    return std::string(rest.substr(0, rest.find(after)));
  };
  const std::string what = between("  what():  ", "\n");
  const std::string assertion = between("Assertion `", "' failed");
  return !what.empty()        ? "an exception that nobody caught: " + what
         : !assertion.empty() ? "an assertion failed: " + assertion
                              : "abort() was called";
}

}  // namespace guests::kernel
