#include "simnet/guests/kernel/calls/calls.h"

#include "simnet/guests/kernel/generated.h"

namespace guests::kernel {

const Calls& Calls::all() {
  static const Calls table = [] {
    Calls calls;
    for (const auto add : {add_memory, add_threads, add_signals, add_time, add_system,
                           add_descriptors, add_transfers, add_waits, add_paths, add_sockets}) {
      add(calls);
    }
    return calls;
  }();
  return table;
}

std::string Calls::name_of(long number) {
  const char* const name = system_call_name(number);
  return name != nullptr ? name : "syscall_" + std::to_string(number);
}

std::vector<std::string> Calls::names(Kind kind) const {
  std::vector<std::string> found;
  for (long number = 0; const Row& row : rows_) {
    if (const char* const name = system_call_name(number++); name != nullptr && row.kind == kind) {
      found.emplace_back(name);
    }
  }
  std::ranges::sort(found);
  return found;
}

void Calls::add_constant(long result, std::initializer_list<long> numbers) {
  for (const long number : numbers) {
    rows_.at(static_cast<std::size_t>(number)) = {result == -ENOSYS ? Kind::absent : Kind::harmless,
                                                  result};
  }
}

long Calls::carry_out(Thread& thread) const {
  const auto number = static_cast<std::size_t>(thread.call);
  if (number >= rows_.size() || rows_[number].kind == Kind::refused) {
    throw Refusal();
  }
  const Row& row = rows_[number];
  return row.call != nullptr ? row.call(row.handler, thread) : row.result;
}

}  // namespace guests::kernel
