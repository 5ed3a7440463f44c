// System calls that lock files.
#include <sys/file.h>

#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/memory/counter_ban.h"
#include "simnet/guests/lock_attempt.h"

namespace guests::kernel {
namespace {

long take_lock(Thread& thread, FileLocks& locks, const Lock& wanted, bool waits) {
  const auto attempt = [&]() -> long {
    if (locks.obstacle(wanted) != nullptr) {
      return waits && wanted.process > 0 && locks.would_deadlock(wanted) ? -EDEADLK : -EAGAIN;
    }
    locks.set(wanted);
    return 0;
  };
  if (!waits) {
    return attempt();
  }
  const Watch watch(locks.changes, thread.waker(kAnyEvent));
  const auto leave = [&locks](const Lock* own) { std::erase(locks.awaited, own); };
  const std::unique_ptr<const Lock, decltype(leave)> listed(locks.awaited.emplace_back(&wanted),
                                                            leave);
  return thread.retry_for_thread(attempt);
}

// For F_SETLK. Program::before_lock may delay it.
long try_record_lock(Thread& thread, OpenFile& file, FileLocks& locks, const Lock& wanted) {
  Process& process = thread.process;
  const auto& tell = process.kernel.program->before_lock;
  if (!tell || wanted.type == F_UNLCK) {
    return take_lock(thread, locks, wanted, false);
  }
  const auto attempt =
      std::make_shared<LockAttempt>(LockAttempt{.file = file.description(),
                                                .process = process.id,
                                                .is_exclusive = wanted.type == F_WRLCK,
                                                .first_byte = wanted.begin,
                                                .is_alone = process.kernel.processes.size() == 1});
  lift_counter_ban();
  tell(process.machine.host(), attempt);
  // A thread that is killed does not wait, and so leaves the loop.
  for (Time next; attempt->waits && next <= process.machine.now();) {
    next = process.machine.after(std::chrono::milliseconds(1));
    thread.wait_unless_killed(next, [] { return false; });
  }
  const long result = take_lock(thread, locks, wanted, false);
  attempt->was_refused = result != 0;
  return result;
}

// It lasts until the last descriptor of the open file is closed.
Lock lock_of_open_file(FileLocks& locks, ino_t number, OpenFile& file) {
  file.release_locks = [&locks, &file] { locks.release(&file); };
  return {number, &file};
}

long lock_whole_file(Thread& thread, int number, int operation) {
  const int kind = operation & ~LOCK_NB;
  require(kind == LOCK_SH || kind == LOCK_EX || kind == LOCK_UN, EINVAL);
  const std::shared_ptr<OpenFile> file = thread.process.descriptors.at(number).file;
  const auto [locks, inode] = thread.process.kernel.locks_of(*file);
  Lock wanted = lock_of_open_file(locks, inode, *file);
  wanted.is_flock = true;
  locks.set(wanted);  // a conversion gives up the old lock first
  wanted.type = kind == LOCK_SH ? F_RDLCK : kind == LOCK_EX ? F_WRLCK : F_UNLCK;
  return take_lock(thread, locks, wanted, (operation & LOCK_NB) == 0);
}

void set_range(Lock& lock, OpenFile& file, const struct flock& asked) {
  require(asked.l_type == F_RDLCK || asked.l_type == F_WRLCK || asked.l_type == F_UNLCK, EINVAL);
  require(asked.l_whence >= SEEK_SET && asked.l_whence <= SEEK_END, EINVAL);
  const off_t from = asked.l_whence == SEEK_SET   ? 0
                     : asked.l_whence == SEEK_CUR ? file.seek(0, SEEK_CUR)
                                                  : file.status().st_size;
  off_t start = 0;
  off_t other = 0;
  require(!__builtin_add_overflow(from, asked.l_start, &start) &&
              !__builtin_add_overflow(start, asked.l_len, &other),
          EOVERFLOW);
  lock.type = asked.l_type;
  lock.begin = std::min(start, other);
  lock.end = asked.l_len == 0 ? Lock::kNoEnd : std::max(start, other);
  require(lock.begin >= 0, EINVAL);
}

}  // namespace

long lock_records(Thread& thread, int number, int command, Address at) {
  Process& process = thread.process;
  const std::shared_ptr<OpenFile> file = process.descriptors.at(number).file;
  auto asked = process.memory->read<struct flock>(at);
  const auto [locks, inode] = process.kernel.locks_of(*file);
  Lock wanted = command >= F_OFD_GETLK ? lock_of_open_file(locks, inode, *file)
                                       : Lock{inode, &process, process.id};
  set_range(wanted, *file, asked);
  if (command != F_GETLK && command != F_OFD_GETLK) {
    // A read lock needs a descriptor that can read, and a write lock one that can write.
    require(wanted.type == F_UNLCK ||
                (file->flags & O_ACCMODE) != (wanted.type == F_RDLCK ? O_WRONLY : O_RDONLY),
            EBADF);
    const bool is_uncontested =
        command == F_SETLK && (file->flags & O_ACCMODE) == O_RDWR &&
        &locks == &process.kernel.locks && process.kernel.processes.size() == 1 &&
        process.kernel.locks.has_all(&process) && process.kernel.locks.awaited.empty();
    process.uncontested_descriptor = is_uncontested ? number : -1;
    return command == F_SETLKW || command == F_OFD_SETLKW
               ? take_lock(thread, locks, wanted, true)
               : try_record_lock(thread, *file, locks, wanted);
  }
  const Lock* const held = locks.obstacle(wanted);
  asked.l_type = held == nullptr ? short{F_UNLCK} : held->type;
  if (held != nullptr) {
    asked.l_whence = SEEK_SET;
    asked.l_start = held->begin;
    asked.l_len = held->end == Lock::kNoEnd ? 0 : held->end - held->begin;
    asked.l_pid = held->process;
  }
  process.memory->write(at, bytes_of(asked));
  return 0;
}

void note_granted_locks(Process& process, std::span<const struct flock> granted) {
  try {
    for (const struct flock& asked : granted) {
      OpenFile& file = *process.descriptors.at(process.uncontested_descriptor).file;
      Lock lock{file.status().st_ino, &process, process.id};
      set_range(lock, file, asked);
      process.kernel.locks.set(lock);
    }
  } catch (const Failure&) {  // the guest has overwritten its channel
  }
}

void add_locks(Calls& calls) { calls.add(SYS_flock, lock_whole_file); }

}  // namespace guests::kernel
