// System calls for the ids of users and groups, as credentials(7) describes them.
#include "simnet/guests/kernel/calls/calls.h"

namespace guests::kernel {
namespace {

constexpr unsigned kUnchanged = UINT32_MAX;

template <Ids Inheritance::* kind>
void set_all_ids(Process& process, unsigned real, unsigned effective, unsigned saved) {
  Ids& ids = process.*kind;
  const auto chosen = [&](unsigned wanted, unsigned present) {
    require(wanted == kUnchanged || process.user.effective == 0 || ids.has(wanted), EPERM);
    return wanted == kUnchanged ? present : wanted;
  };
  ids = {chosen(real, ids.real), chosen(effective, ids.effective), chosen(saved, ids.saved)};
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
  const unsigned others = process.user.effective == 0 ? id : kUnchanged;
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
    require(process.user.effective == 0, EPERM);
    require(count <= NGROUPS_MAX, EINVAL);
    process.other_groups = process.memory->read_array<unsigned>(from, count);
  });
  calls.add_constant(-ENOSYS, {SYS_capget, SYS_capset, SYS_seccomp});
}

}  // namespace guests::kernel
