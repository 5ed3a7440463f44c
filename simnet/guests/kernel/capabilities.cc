#include "simnet/guests/kernel/capabilities.h"

#include <linux/securebits.h>
#include <sys/prctl.h>

#include "simnet/guests/kernel/failure.h"
#include "system/probe/invariant.h"

namespace guests::kernel {
namespace {

Capabilities::Set set_with(std::uint64_t capability) {
  require(capability <= Capabilities::kLast, EINVAL);
  return Capabilities::Set{1} << capability;
}

bool is_subset(Capabilities::Set part, Capabilities::Set whole) { return (part & ~whole) == 0; }

long control_ambient(Capabilities& own, std::uint64_t operation, std::uint64_t capability) {
  switch (operation) {
    case PR_CAP_AMBIENT_IS_SET:
      return (own.ambient & set_with(capability)) != 0 ? 1 : 0;
    case PR_CAP_AMBIENT_RAISE:
      require(is_subset(set_with(capability), own.permitted & own.inheritable), EPERM);
      own.ambient |= set_with(capability);
      return 0;
    case PR_CAP_AMBIENT_LOWER:
      own.ambient &= ~set_with(capability);
      return 0;
    case PR_CAP_AMBIENT_CLEAR_ALL:
      own.ambient = 0;
      return 0;
    default:
      return -EINVAL;
  }
}

}  // namespace

void Capabilities::on_exec(const Ids& user) {
  const bool has_root =
      (secure_bits & SECBIT_NOROOT) == 0 && (user.real == 0 || user.effective == 0);
  const Set gained = has_root ? inheritable | bounding : 0;
  permitted = (gains_no_privileges ? gained & permitted : gained) | ambient;
  effective = has_root && user.effective == 0 ? permitted : ambient;
  secure_bits &= ~SECBIT_KEEP_CAPS;
  invariant(is_subset(effective, permitted), "an effective capability is permitted");
}

void Capabilities::on_user_change(const Ids& before, const Ids& after) {
  if ((secure_bits & SECBIT_NO_SETUID_FIXUP) != 0) {
    return;
  }
  if (before.has(0) && !after.has(0)) {
    ambient = 0;
    if ((secure_bits & SECBIT_KEEP_CAPS) == 0) {
      permitted = effective = 0;
    }
  }
  if ((before.effective == 0) != (after.effective == 0)) {
    effective = after.effective == 0 ? permitted : 0;
  }
  invariant(is_subset(ambient, permitted & inheritable),
            "an ambient capability is permitted and inheritable");
}

void Capabilities::set(Set new_effective, Set new_permitted, Set new_inheritable) {
  constexpr Set kAll = (Set{2} << kLast) - 1;
  new_inheritable &= kAll;
  require(is_subset(new_permitted & kAll, permitted) &&
              is_subset(new_effective & kAll, new_permitted) &&
              is_subset(new_inheritable, inheritable | bounding) &&
              (has(CAP_SETPCAP) || is_subset(new_inheritable, inheritable | permitted)),
          EPERM);
  effective = new_effective & kAll;
  permitted = new_permitted & kAll;
  inheritable = new_inheritable;
  ambient &= permitted & inheritable;
}

std::optional<long> Capabilities::control(int operation, std::uint64_t first,
                                          std::uint64_t second) {
  switch (operation) {
    case PR_CAPBSET_READ:
      return (bounding & set_with(first)) != 0 ? 1 : 0;
    case PR_CAPBSET_DROP:
      require(has(CAP_SETPCAP), EPERM);
      bounding &= ~set_with(first);
      return 0;
    case PR_CAP_AMBIENT:
      return control_ambient(*this, first, second);
    case PR_GET_SECUREBITS:
      return secure_bits;
    case PR_SET_SECUREBITS:
      require(has(CAP_SETPCAP), EPERM);
      secure_bits = static_cast<unsigned>(first);
      return 0;
    case PR_GET_KEEPCAPS:
      return (secure_bits & SECBIT_KEEP_CAPS) != 0 ? 1 : 0;
    case PR_SET_KEEPCAPS:
      require(first <= 1, EINVAL);
      secure_bits = first == 1 ? secure_bits | SECBIT_KEEP_CAPS : secure_bits & ~SECBIT_KEEP_CAPS;
      return 0;
    case PR_GET_NO_NEW_PRIVS:
      return gains_no_privileges ? 1 : 0;
    case PR_SET_NO_NEW_PRIVS:
      require(first == 1, EINVAL);
      gains_no_privileges = true;
      return 0;
    default:
      return std::nullopt;
  }
}

}  // namespace guests::kernel
