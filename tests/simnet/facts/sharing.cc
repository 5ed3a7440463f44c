// These are facts of what processes share: memory, futexes, locks, descriptors and the network.
#include <net/if.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/shm.h>

#include <algorithm>

#include "tests/simnet/facts/children.h"

namespace facts {
namespace {

template <class Thing>
Thing* shared_thing(int file = -1) {
  return static_cast<Thing*>(mmap(nullptr, sizeof(Thing), PROT_READ | PROT_WRITE,
                                  MAP_SHARED | (file < 0 ? MAP_ANONYMOUS : 0), file, 0));
}

void shared_memory() {
  int* const number = shared_thing<int>();
  end_of(child([&] { return *number = 7; }));
  say("MAP_SHARED", *number);
  const std::string name = "/facts-" + std::to_string(getpid());
  const int file = must(shm_open(name.c_str(), O_RDWR | O_CREAT | O_EXCL, 0600));
  must(ftruncate(file, sizeof(sem_t)));
  auto* const semaphore = shared_thing<sem_t>(file);
  must(sem_init(semaphore, 1, 0));
  const pid_t poster = child([&] {  // at another address
    nap();
    return sem_post(shared_thing<sem_t>(shm_open(name.c_str(), O_RDWR, 0)));
  });
  say("a semaphore in a file of shm_open", sem_wait(semaphore));
  say("who has posted", end_of(poster));
  say("shm_unlink", shm_unlink(name.c_str()));
  say_whether("sem_open", sem_open(name.c_str(), O_CREAT | O_EXCL, 0600, 1) != SEM_FAILED);
  say("sem_unlink", sem_unlink(name.c_str()));
  const int unnamed = must(memfd_create("facts", 0));
  must(put(unnamed, "abc"));
  end_of(child([&] { return *shared_thing<char>(unnamed) = 'X'; }));
  say("memfd_create", take(open(("/proc/self/fd/" + std::to_string(unnamed)).c_str(), O_RDONLY)));
}

void system_v_memory() {
  const key_t key = 0x6470'0000 + getpid() % 0x10000;
  say("shmget of none", shmget(key, 100, 0600));
  const int id = must(shmget(key, 100, IPC_CREAT | IPC_EXCL | 0600));
  say("IPC_EXCL", shmget(key, 100, IPC_CREAT | IPC_EXCL | 0600));
  say("too large", shmget(key, 101, 0600));
  char* const bytes = static_cast<char*>(shmat(id, nullptr, 0));
  const auto attached = [id] {
    shmid_ds status{};
    return shmctl(id, IPC_STAT, &status) < 0 ? -1 : static_cast<long>(status.shm_nattch);
  };
  say("attached in a child", end_of(child([&] {
        *static_cast<char*>(shmat(shmget(key, 0, 0), nullptr, 0)) = 'x';
        return attached();
      })));
  say("what it has stored", text_of(bytes, 2));
  say("IPC_RMID", shmctl(id, IPC_RMID, nullptr));
  say("the key is free", shmget(key, 100, 0600));
  say("still attached", attached());
  say("shmdt in the middle", shmdt(bytes + 1));
  say("shmdt", shmdt(bytes));
  say("afterwards", attached());
}

void mutex_of_a_killed_process() {
  auto* const mutex = shared_thing<pthread_mutex_t>();
  pthread_mutexattr_t how;
  pthread_mutexattr_init(&how);
  pthread_mutexattr_setpshared(&how, PTHREAD_PROCESS_SHARED);
  pthread_mutexattr_setrobust(&how, PTHREAD_MUTEX_ROBUST);
  pthread_mutex_init(mutex, &how);
  const Ends ready = pipe_ends();
  const pid_t holder =
      child([&] { return pthread_mutex_lock(mutex) + put(ready.far, "x") + sleep(100); });
  take(ready.near);
  const auto killer = soon([&] { kill(holder, SIGKILL); });
  say_error("a mutex whose holder is killed", pthread_mutex_lock(mutex));
  end_of(holder);
}

int lock_range(int file, int command, short type, off_t start, off_t length) {
  const struct flock lock{type, SEEK_SET, start, length, 0};
  return fcntl(file, command, &lock);
}

void say_obstacle(const char* what, int file, off_t start) {
  end_of(child([&] {
    struct flock lock{F_WRLCK, SEEK_SET, start, 1, 0};
    must(fcntl(file, F_GETLK, &lock));
    say(what, lock.l_type == F_UNLCK
                  ? "free"
                  : std::to_string(lock.l_start) + "+" + std::to_string(lock.l_len) +
                        (lock.l_pid == getppid() ? " of the parent" : ""));
    return 0;
  }));
}

void record_locks() {
  const int file = file_with("locked", "");
  must(lock_range(file, F_SETLK, F_WRLCK, 0, 10));
  must(lock_range(file, F_SETLK, F_WRLCK, 10, 10));
  say_obstacle("two locks join", file, 3);
  must(lock_range(file, F_SETLK, F_UNLCK, 5, 2));
  say_obstacle("a hole", file, 6);
  say_obstacle("behind it", file, 7);
  close(eventfd(0, 0));
  say_obstacle("after closing something else", file, 7);
  say("a lock of the open file meets them", lock_range(file, F_OFD_SETLK, F_RDLCK, 0, 1));
  say("flock does not", flock(file, LOCK_EX | LOCK_NB));
  say("flock in a child", end_of(child([&] {
        return flock(file, LOCK_EX | LOCK_NB) == 0 &&
                       flock(open("locked", O_RDONLY), LOCK_SH | LOCK_NB) < 0
                   ? errno
                   : 0;
      })));
  const Ends ready = pipe_ends();
  const auto cross = [&](off_t other) {  // one of the two learns of the deadlock, and gives way
    const int error = lock_range(file, F_SETLKW, F_WRLCK, other, 1) < 0 ? errno : 0;
    close(open("locked", O_RDONLY));
    return error;
  };
  const pid_t rival = child([&] {
    must(lock_range(file, F_SETLK, F_WRLCK, 100, 1));
    put(ready.far, "x");
    return cross(0);
  });
  take(ready.near);
  const int error = cross(100);
  int status = 0;
  must(waitpid(rival, &status, 0));
  say_error("two wait for each other", error + WEXITSTATUS(status));
  say_obstacle("after closing another descriptor", file, 0);
  must(lock_range(file, F_SETLK, F_WRLCK, 0, 1));
  say("a lock before the start of the file", lock_range(file, F_SETLK, F_WRLCK, -1, 1));
  close(file);
  say("a lock of a closed descriptor", lock_range(file, F_SETLK, F_WRLCK, 0, 1));
}

void lock_of_a_mapped_file() {
  close(file_with("mapped", "x"));
  const Ends ready = pipe_ends();
  const pid_t holder = child([&] {
    const int file = open("mapped", O_RDWR);
    return *shared_thing<char>(file) + flock(file, LOCK_EX) + put(ready.far, "x") + sleep(100);
  });
  take(ready.near);
  const int file = open("mapped", O_RDWR);
  shared_thing<char>(file);
  kill(holder, SIGKILL);
  end_of(holder);
  say("the lock of a process that had mapped the file first", flock(file, LOCK_EX | LOCK_NB));
}

void passed_descriptors() {
  const Ends ends = local_ends();
  const auto transfer = [&](int passed, std::size_t room) {  // negative: it receives
    alignas(cmsghdr) char control[CMSG_SPACE(sizeof passed)]{};
    char bytes[10] = "ab";
    iovec part{bytes, passed < 0 ? sizeof bytes : 2};
    msghdr message{nullptr, 0, &part, 1, control, room, 0};
    auto* const head = new (control) cmsghdr{CMSG_LEN(sizeof passed), SOL_SOCKET, SCM_RIGHTS};
    std::memcpy(CMSG_DATA(head), &passed, sizeof passed);
    if (passed >= 0) {
      return must(sendmsg(ends.far, &message, 0));
    }
    say("recvmsg", text_of(bytes, recvmsg(ends.near, &message, MSG_CMSG_CLOEXEC)));
    say_whether("MSG_CTRUNC", (message.msg_flags & MSG_CTRUNC) != 0);
    std::memcpy(&passed, CMSG_DATA(head), sizeof passed);
    return passed;
  };
  end_of(child([&] {
    const int file = file_with("passed", "from the child");
    return transfer(file, CMSG_SPACE(sizeof file)) + transfer(file, CMSG_SPACE(sizeof file));
  }));
  const int received = transfer(-1, CMSG_SPACE(sizeof(int)));
  say("a passed descriptor", take(received));
  say("its flags", fcntl(received, F_GETFD));
  say("without room for it", transfer(-1, 0) < 0 ? "none" : "one");
}

void signal_for_input() {
  const Ends ends = local_ends();
  int on = 1;
  mask(SIG_BLOCK, SIGIO);
  must(ioctl(ends.near, FIOASYNC, &on));
  must(fcntl(ends.near, F_SETOWN, getpid()));
  end_of(child([&] { return put(ends.far, "x"); }));
  say("FIOASYNC", await_signal(SIGIO).si_signo);
}

void shared_port() {
  const int listeners[] = {tcp_socket(SOCK_NONBLOCK), tcp_socket(SOCK_NONBLOCK)};
  for (const int listener : listeners) {
    must(set_option(listener, SO_REUSEPORT, 1));
    must(listener == listeners[0] ? on_loopback(listener)
                                  : bind_to(listener, address_of(listeners[0])));
    must(listen(listener, 100));
  }
  for (int i = 0; i < 60; ++i) {
    caller_of(listeners[0]);
  }
  say_whether(
      "SO_REUSEPORT gives each listener some",
      std::ranges::all_of(listeners, [](int listener) { return accept_from(listener) >= 0; }));
}

void loopback_interface() {
  ifreq all[16]{};
  ifconf list{sizeof all, {reinterpret_cast<char*>(all)}};
  const int socket = tcp_socket();
  must(ioctl(socket, SIOCGIFCONF, &list));
  say("the first interface", all[0].ifr_name);
  say("its address", inet_ntoa(reinterpret_cast<const sockaddr_in&>(all[0].ifr_addr).sin_addr));
  must(ioctl(socket, SIOCGIFFLAGS, all));
  say("its flags", all[0].ifr_flags);
  say("its number", if_nametoindex("lo"));
  say("that of none", if_nametoindex("none") == 0 ? -1 : 0);
}

}  // namespace

void tell_sharing() {
  shared_memory();
  system_v_memory();
  mutex_of_a_killed_process();
  record_locks();
  lock_of_a_mapped_file();
  passed_descriptors();
  signal_for_input();
  shared_port();
  loopback_interface();
}

}  // namespace facts
