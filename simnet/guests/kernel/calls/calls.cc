#include "simnet/guests/kernel/calls/calls.h"

#include <cstring>

#include "simnet/guests/kernel/calls/names.h"

namespace guests::kernel {
namespace {

constexpr std::array kNeedOpenFile{
    SYS_read,   SYS_write,     SYS_readv,          SYS_writev,     SYS_pread64, SYS_pwrite64,
    SYS_preadv, SYS_pwritev,   SYS_lseek,          SYS_getdents64, SYS_fsync,   SYS_fdatasync,
    SYS_syncfs, SYS_ftruncate, SYS_fallocate,      SYS_fchmod,     SYS_fchown,  SYS_flock,
    SYS_ioctl,  SYS_fadvise64, SYS_sync_file_range};

// The C library tries the first two in each process and thread, and the third is how libnuma asks
// whether there is NUMA. All go on without them, so a report that named them would only mislead.
constexpr std::array kRoutineProbes{SYS_rseq, SYS_clone3, SYS_get_mempolicy};

// Docker's seccomp profile refuses them by default, and programs such as `runuser` and MariaDB go
// on.
bool is_forbidden_in_container(const Thread& thread) {
  constexpr std::array kForbidden{
      SYS_add_key,    SYS_bpf,         SYS_keyctl,        SYS_mount,         SYS_perf_event_open,
      SYS_pivot_root, SYS_request_key, SYS_setdomainname, SYS_sethostname,   SYS_setns,
      SYS_umount2,    SYS_unshare,     SYS_userfaultfd,   SYS_io_uring_setup};
  return thread.process.kernel.program->container &&
         !thread.process.capabilities.has(CAP_SYS_ADMIN) &&
         std::ranges::count(kForbidden, thread.call) != 0;
}

long answer_absent(Thread& thread) {
  require(!is_forbidden_in_container(thread), EPERM);
  if (std::ranges::count(kRoutineProbes, thread.call) == 0) {
    thread.process.kernel.note_gap(Calls::name_of(thread.call) + "() answers ENOSYS");
  }
  return -ENOSYS;
}

}  // namespace

const Calls& Calls::all() {
  static const Calls table = [] {
    Calls calls;
    for (const auto add : {add_memory, add_segments, add_processes, add_threads, add_users,
                           add_attributes, add_locks, add_signals, add_time, add_system,
                           add_descriptors, add_transfers, add_waits, add_paths, add_sockets}) {
      add(calls);
    }
    for (const long number : kNeedOpenFile) {
      calls.rows_.at(static_cast<std::size_t>(number)).refuses_path_descriptor = true;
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

void Calls::add_row(long number, const Row& row) {
  rows_.at(static_cast<std::size_t>(number)) = row;
  std::ranges::transform(row.parameters, hints_.at(static_cast<std::size_t>(number)).begin(),
                         &Parameter::hint);
}

void Calls::add_constant(long result, std::initializer_list<long> numbers) {
  for (const long number : numbers) {
    add_row(number, {result == -ENOSYS ? Kind::absent : Kind::harmless, result});
  }
}

long Calls::carry_out(Thread& thread) const {
  constexpr std::size_t kLastOfLinux = 450;  // 6.1, which uname(2) claims to be
  const auto number = static_cast<std::size_t>(thread.call);
  if (number > kLastOfLinux || rows_[number].kind == Kind::absent) {
    return answer_absent(thread);
  }
  if (rows_[number].kind == Kind::refused) {
    require(!is_forbidden_in_container(thread), EPERM);
    throw Refusal();
  }
  const Row& row = rows_[number];
  if (const auto first = static_cast<int>(thread.registers[kArgumentRegisters.front()]);
      row.refuses_path_descriptor && thread.process.descriptors.has(first)) {
    require((thread.process.descriptors.at(first).file->flags & O_PATH) == 0, EBADF);
  }
  struct Copy {
    Address from = 0;  // of what may have to be written back
    std::string text;
    alignas(16) char now[kLargestObject_bytes];
    char before[kLargestObject_bytes];
  } copies[kArgumentRegisters.size()];
  Values values{};
  for (std::size_t i = 0; i < values.size(); ++i) {
    const Parameter& parameter = row.parameters[i];
    values[i] = static_cast<Address>(thread.registers[kArgumentRegisters[i]]);
    if (parameter.copied == Parameter::no || (values[i] == 0 && parameter.may_be_null)) {
      continue;
    }
    Memory& memory = *thread.process.memory;
    Copy& copy = copies[i];
    if (parameter.copied == Parameter::text) {
      copy.text = memory.read_text(values[i], PATH_MAX);
      require(copy.text.size() < PATH_MAX, ENAMETOOLONG);
      values[i] = reinterpret_cast<std::uintptr_t>(copy.text.c_str());
      continue;
    }
    memory.read(values[i], {copy.now, parameter.hint.bytes});
    if (parameter.is_written) {
      memory.require_writable(copy.from = values[i], parameter.hint.bytes);
      std::memcpy(copy.before, copy.now, parameter.hint.bytes);
    }
    values[i] = reinterpret_cast<std::uintptr_t>(copy.now);
  }
  const long result = row.call != nullptr ? row.call(row.handler, thread, values) : row.result;
  for (std::size_t i = 0; i < values.size(); ++i) {
    const std::size_t bytes = row.parameters[i].hint.bytes;
    if (copies[i].from != 0 && std::memcmp(copies[i].before, copies[i].now, bytes) != 0) {
      thread.process.memory->write(copies[i].from, {copies[i].now, bytes});
    }
  }
  return result;
}

}  // namespace guests::kernel
