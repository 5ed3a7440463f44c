// These are facts about calls that Linux refuses, or accepts although they look wrong.
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/vfs.h>

#include <array>

#include "tests/simnet/facts/facts.h"

namespace facts {
namespace {

constexpr int kNoSuchFlag = 1 << 30;
constexpr int kNoSuchOption = 120;
constexpr std::size_t kWholePage = 4096;

int try_lock(int file, int command, short type, off_t start = 0) {
  struct flock wanted{};
  wanted.l_type = type;
  wanted.l_start = start;
  return fcntl(file, command, &wanted);
}

void bad_locks() {
  file_with("locked", "abc");
  const int reader = open("locked", O_RDONLY);
  const int writer = open("locked", O_WRONLY);
  for (const int command : {F_SETLK, F_SETLKW, F_OFD_SETLK}) {
    say("write lock, read-only", try_lock(reader, command, F_WRLCK));
    say("read lock, write-only", try_lock(writer, command, F_RDLCK));
    say("unlock, read-only", try_lock(reader, command, F_UNLCK));
    say("lock of no type", try_lock(reader, command, 77));
    say("lock before the start", try_lock(reader, command, F_RDLCK, -1));
  }
  say("flock, exclusive and read-only", flock(reader, LOCK_EX));
  say("flock, both kinds", flock(reader, LOCK_EX | LOCK_SH));
}

void bad_files() {
  file_with("file", "abc");
  must(mkdir("folder", 0700));
  say("open, up from nothing", open("missing/../file", O_RDONLY));
  say("open, up from a file", open("file/../file", O_RDONLY));
  say("open, up from a folder", take(open("folder/../file", O_RDONLY)));
  say("create with a slash", open("new/", O_CREAT | O_WRONLY, 0600));
  say("pread, folder", content_of(open("folder", O_RDONLY)));
  say("fallocate, read-only", fallocate(open("file", O_RDONLY), 0, 0, 1));
  struct statfs disk{};
  say("statfs, missing", statfs("missing", &disk));
  say("fstatfs, closed", fstatfs(999, &disk));
}

void bad_memory() {
  char* const page = static_cast<char*>(
      mmap(nullptr, kWholePage, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0));
  const auto maps = [](void* at, std::size_t bytes, int flags, int file) {
    return mmap(at, bytes, PROT_READ | PROT_WRITE, flags, file, 0) == MAP_FAILED ? -1 : 0;
  };
  say("mprotect, nothing", mprotect(page, 0, PROT_NONE));
  say("mprotect, nothing and nowhere", mprotect(nullptr, 0, PROT_NONE));
  *page = 7;
  say("the page holds", *page);
  say("msync, nothing", msync(page, 0, MS_SYNC));
  say("msync, both ways", msync(page, kWholePage, MS_SYNC | MS_ASYNC));
  say("madvise, nothing", madvise(page, 0, MADV_DONTNEED));
  say("madvise, not aligned", madvise(page + 1, 1, MADV_NORMAL));
  say("munmap, nothing", munmap(page, 0));
  say("munmap, not aligned", munmap(page + 1, 1));
  say("mmap, nothing", maps(page, 0, MAP_PRIVATE | MAP_ANONYMOUS, -1));
  say("mmap to write, read-only", maps(nullptr, 1, MAP_SHARED, open("/etc/passwd", O_RDONLY)));
}

void bad_options() {
  const int socket = tcp_socket();
  say("set, unknown to TCP", set_option(socket, kNoSuchOption, 1, IPPROTO_TCP));
  say("get, unknown to TCP", option_of(socket, kNoSuchOption, IPPROTO_TCP));
  say("set, unknown to sockets", set_option(socket, kNoSuchOption, 1));
  say("get, unknown to sockets", option_of(socket, kNoSuchOption));
  say("set, unknown level", set_option(socket, 1, 1, kNoSuchOption));
  say("get, unknown level", option_of(socket, 1, kNoSuchOption));
  say("set SO_TYPE", set_option(socket, SO_TYPE, SOCK_DGRAM));
  say("set TCP_INFO", set_option(socket, TCP_INFO, 1, IPPROTO_TCP));
}

void bad_flags() {
  std::array<int, 2> ends{};
  say("pipe2", pipe2(ends.data(), kNoSuchFlag));
  say("eventfd", eventfd(0, kNoSuchFlag));
  say("epoll_create", epoll_create(0));
  say("epoll_create1", epoll_create1(kNoSuchFlag));
  say("accept4", accept4(tcp_listener(), nullptr, nullptr, kNoSuchFlag));
}

}  // namespace

void tell_bad_arguments() {
  bad_locks();
  bad_files();
  bad_memory();
  bad_options();
  bad_flags();
}

}  // namespace facts
