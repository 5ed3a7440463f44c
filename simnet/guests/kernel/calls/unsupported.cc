#include "simnet/guests/kernel/calls/unsupported.h"

#include <sstream>

#include "simnet/guests/kernel/calls/calls.h"

namespace guests::kernel {
namespace {

struct Signature {
  long number;
  const char* purpose;
  // Each begins with its form: " a text, # a number, 0 octal, & hexadecimal.
  const char* parameters;
};

constexpr const char* kQueues = "System V message queues";
constexpr const char* kSemaphores = "System V semaphores";
constexpr const char* kPosixQueues = "POSIX message queues";
constexpr const char* kOthersMemory = "the memory of another process";
constexpr const char* kMounts = "mounts";
constexpr const char* kNamespacesPurpose = "namespaces";
constexpr const char* kClockSteering = "steering a clock";

// The first calls of what programs do use.
constexpr Signature kSignatures[] = {
    {SYS_msgget, kQueues, "#key 0flags"},
    {SYS_msgsnd, kQueues, "#queue &message #bytes"},
    {SYS_msgrcv, kQueues, "#queue &message #bytes #type"},
    {SYS_msgctl, kQueues, "#queue #command"},
    {SYS_semget, kSemaphores, "#key #count 0flags"},
    {SYS_semop, kSemaphores, "#set &operations #count"},
    {SYS_semtimedop, kSemaphores, "#set &operations #count"},
    {SYS_semctl, kSemaphores, "#set #semaphore #command"},
    {SYS_mq_open, kPosixQueues, "\"name 0flags"},
    {SYS_mq_unlink, kPosixQueues, "\"name"},
    {SYS_ptrace, "tracing a process", "#request #process"},
    {SYS_process_vm_readv, kOthersMemory, "#process"},
    {SYS_process_vm_writev, kOthersMemory, "#process"},
    {SYS_mount, kMounts, "\"source \"target \"type"},
    {SYS_umount2, kMounts, "\"target"},
    {SYS_pivot_root, kMounts, "\"root"},
    {SYS_unshare, kNamespacesPurpose, "&flags"},
    {SYS_setns, kNamespacesPurpose, "#descriptor &kinds"},
    {SYS_sethostname, "renaming the host", "\"name"},
    {SYS_adjtimex, kClockSteering, "&settings"},
    {SYS_clock_adjtime, kClockSteering, "#clock &settings"},
    {SYS_perf_event_open, "performance counters", "&event #process #processor"},
    {SYS_bpf, "programs in the kernel", "#command"},
    {SYS_userfaultfd, "handling page faults", "0flags"},
    {SYS_fanotify_init, "watching a file system", "&flags"},
    {SYS_keyctl, "keys of the kernel", "#operation"},
    {SYS_vmsplice, "lending pages to a pipe", "#descriptor &buffers #count"},
    {SYS_personality, "another execution domain", "&persona"}};

std::string text_at(Memory& memory, Address at) {
  constexpr std::size_t kShown_bytes = 80;
  try {
    return '"' + memory.read_text(at, kShown_bytes) + '"';
  } catch (const Failure&) {
    return "no text";
  }
}

}  // namespace

std::string describe_unsupported(Thread& thread) {
  const Signature* const known = std::ranges::find(kSignatures, thread.call, &Signature::number);
  const bool is_known = known != std::end(kSignatures);
  std::istringstream parameters(is_known ? known->parameters : "&first &second &third");
  std::ostringstream text;
  text << Calls::name_of(thread.call) << '(' << std::showbase;
  std::size_t position = 0;
  for (std::string parameter; parameters >> parameter; ++position) {
    const auto value = static_cast<Address>(thread.registers[kArgumentRegisters.at(position)]);
    text << (position == 0 ? "" : ", ") << parameter.substr(1) << " = ";
    if (parameter.front() == '"') {
      text << text_at(*thread.process.memory, value);
    } else if (parameter.front() == '&') {
      text << std::hex << value;
    } else {
      text << (parameter.front() == '0' ? std::oct : std::dec) << static_cast<int>(value);
    }
  }
  return text.str() + ")" + (is_known ? std::string(" for ") + known->purpose : "");
}

}  // namespace guests::kernel
