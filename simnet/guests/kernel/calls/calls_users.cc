// System calls for the ids of users and groups, as credentials(7) describes them, and for
// capabilities.
#include "simnet/guests/kernel/calls/calls.h"

namespace guests::kernel {
namespace {

constexpr unsigned kUnchanged = UINT32_MAX;

template <Ids Inheritance::* kind>
bool may_take_any_id(const Process& process) {
  return process.capabilities.has(kind == &Inheritance::user ? CAP_SETUID : CAP_SETGID);
}

template <Ids Inheritance::* kind>
void set_all_ids(Process& process, unsigned real, unsigned effective, unsigned saved) {
  Ids& ids = process.*kind;
  const auto chosen = [&](unsigned wanted, unsigned present) {
    require(wanted == kUnchanged || may_take_any_id<kind>(process) || ids.has(wanted), EPERM);
    return wanted == kUnchanged ? present : wanted;
  };
  const Ids user_before = process.user;
  ids = {chosen(real, ids.real), chosen(effective, ids.effective), chosen(saved, ids.saved)};
  process.capabilities.on_user_change(user_before, process.user);
}

template <Ids Inheritance::* kind>
void set_two_ids(Process& process, unsigned real, unsigned effective) {
  const Ids& ids = process.*kind;
  const bool saves = real != kUnchanged || (effective != kUnchanged && effective != ids.real);
  set_all_ids<kind>(process, real, effective,
                    !saves                    ? kUnchanged
                    : effective == kUnchanged ? ids.effective
                                              : effective);
}

template <Ids Inheritance::* kind>
void set_id(Process& process, unsigned id) {
  const unsigned others = may_take_any_id<kind>(process) ? id : kUnchanged;
  set_all_ids<kind>(process, others, id, others);
}

struct NumbersOfIds {
  long get_real, get_effective, get_all, set, set_two, set_all, set_for_files;
};

template <Ids Inheritance::* kind>
void add_ids(Calls& calls, NumbersOfIds numbers) {
  calls.add(numbers.get_real, [](Process& process) { return (process.*kind).real; });
  for (const long number : {numbers.get_effective, numbers.set_for_files}) {
    calls.add(number, [](Process& process) { return (process.*kind).effective; });
  }
  calls.add(numbers.get_all,
            [](Process& process, unsigned& real, unsigned& effective, unsigned& saved) {
              real = (process.*kind).real;
              effective = (process.*kind).effective;
              saved = (process.*kind).saved;
            });
  calls.add(numbers.set, &set_id<kind>);
  calls.add(numbers.set_two, &set_two_ids<kind>);
  calls.add(numbers.set_all, &set_all_ids<kind>);
}

using CapabilityHalves = std::array<__user_cap_data_struct, 2>;  // of 32 bits each

// How many halves this version has. 0: it is unknown, and `header` gets the current version.
std::size_t halves_in(__user_cap_header_struct& header) {
  if (header.version == _LINUX_CAPABILITY_VERSION_1) {
    return 1;
  }
  const bool is_known = header.version == _LINUX_CAPABILITY_VERSION_2 ||
                        header.version == _LINUX_CAPABILITY_VERSION_3;
  header.version = is_known ? header.version : _LINUX_CAPABILITY_VERSION_3;
  return is_known ? 2 : 0;
}

Process& process_of_thread(Process& caller, int id) {
  Thread* const thread = caller.kernel.find_thread(id);
  return thread != nullptr ? thread->process : process_at(caller, id);
}

long get_capabilities(Process& caller, __user_cap_header_struct& header, Address into) {
  const std::size_t count = halves_in(header);
  if (into == 0 || count == 0) {
    return into == 0 ? 0 : -EINVAL;
  }
  const Capabilities& own = process_of_thread(caller, header.pid).capabilities;
  CapabilityHalves halves{};
  for (std::size_t i = 0; i < halves.size(); ++i) {
    const auto half = [i](Capabilities::Set set) { return static_cast<__u32>(set >> (32 * i)); };
    halves[i] = {half(own.effective), half(own.permitted), half(own.inheritable)};
  }
  caller.memory->write(into, bytes_of(halves).substr(0, count * sizeof halves.front()));
  return 0;
}

long set_capabilities(Process& caller, __user_cap_header_struct& header, Address from) {
  const std::size_t count = halves_in(header);
  if (count == 0) {
    return -EINVAL;
  }
  require(&process_of_thread(caller, header.pid) == &caller, EPERM);
  CapabilityHalves halves{};
  std::ranges::copy(caller.memory->read_array<__user_cap_data_struct>(from, count), halves.begin());
  const auto whole = [&](__u32 __user_cap_data_struct::* member) {
    return Capabilities::Set{halves[1].*member} << 32 | halves[0].*member;
  };
  caller.capabilities.set(whole(&__user_cap_data_struct::effective),
                          whole(&__user_cap_data_struct::permitted),
                          whole(&__user_cap_data_struct::inheritable));
  return 0;
}

}  // namespace

void add_users(Calls& calls) {
  add_ids<&Inheritance::user>(calls, {SYS_getuid, SYS_geteuid, SYS_getresuid, SYS_setuid,
                                      SYS_setreuid, SYS_setresuid, SYS_setfsuid});
  add_ids<&Inheritance::group>(calls, {SYS_getgid, SYS_getegid, SYS_getresgid, SYS_setgid,
                                       SYS_setregid, SYS_setresgid, SYS_setfsgid});
  calls.add(SYS_getgroups, [](Process& process, int room, Address into) {
    require(room == 0 || room >= std::ssize(process.other_groups), EINVAL);
    if (room != 0) {
      process.memory->write_array(into, std::span(process.other_groups));
    }
    return process.other_groups.size();
  });
  calls.add(SYS_setgroups, [](Process& process, unsigned count, Address from) {
    require(process.capabilities.has(CAP_SETGID), EPERM);
    require(count <= NGROUPS_MAX, EINVAL);
    process.other_groups = process.memory->read_array<unsigned>(from, count);
  });
  calls.add(SYS_capget, get_capabilities);
  calls.add(SYS_capset, set_capabilities);
  calls.add_constant(-ENOSYS, {SYS_seccomp});
}

}  // namespace guests::kernel
