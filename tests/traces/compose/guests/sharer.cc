// A server that maps memory in each way that fork(2) does not simply copy, and fills it in its
// first second. After two seconds, a child writes a random number to all of it. It aborts if it
// sees anything else than Linux would show, such as the number of another run.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/shm.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cstdint>
#include <cstdlib>
#include <iostream>

namespace {

using Word = std::uint64_t;
constexpr std::size_t kPage = 4096;
constexpr std::size_t kSecondPage = kPage / sizeof(Word);
constexpr Word kFirst = 7;
constexpr Word kOwn = 8;

void check(bool holds, const char* what) {
  if (!holds) {
    std::cout << "wrong: " << what << '\n' << std::flush;
    std::abort();
  }
}

Word* map(int flags, int file) {
  return static_cast<Word*>(mmap(nullptr, 2 * kPage, PROT_READ | PROT_WRITE, flags, file, 0));
}

}  // namespace

int main() {
  const int file = open("/mapped", O_RDWR | O_CREAT, S_IRWXU);
  check(ftruncate(file, 2 * kPage) == 0, "ftruncate");
  const std::array shared{
      map(MAP_SHARED | MAP_ANONYMOUS, -1), map(MAP_SHARED, file),
      static_cast<Word*>(shmat(shmget(IPC_PRIVATE, 2 * kPage, S_IRWXU), nullptr, 0))};
  for (Word* const words : shared) {
    words[0] = words[kSecondPage] = kFirst;
  }
  Word* const own_view = map(MAP_PRIVATE, file);
  own_view[kSecondPage] = kOwn;
  Word* const wiped = map(MAP_PRIVATE | MAP_ANONYMOUS, -1);
  check(madvise(wiped, kPage, MADV_WIPEONFORK) == 0, "madvise");
  wiped[0] = wiped[kSecondPage] = kOwn;

  sleep(2);
  for (const Word* const words : shared) {
    check(words[0] == kFirst && words[kSecondPage] == kFirst, "shared memory before the change");
  }
  Word number = 0;
  check(getrandom(&number, sizeof number, 0) > 0, "getrandom");
  if (fork() == 0) {
    check(wiped[0] == 0 && wiped[kSecondPage] == kOwn, "MADV_WIPEONFORK in the child");
    for (Word* const words : shared) {
      words[0] = words[kSecondPage] = number;
    }
    _exit(0);
  }
  int status = -1;
  check(wait(&status) > 0 && status == 0, "the child");

  sleep(1);
  for (const Word* const words : shared) {
    check(words[0] == number && words[kSecondPage] == number, "shared memory after the change");
  }
  Word stored = 0;
  check(pread(file, &stored, sizeof stored, 0) > 0 && stored == number, "the file");
  check(own_view[0] == number && own_view[kSecondPage] == kOwn, "the private mapping");
  check(wiped[0] == kOwn, "MADV_WIPEONFORK in the parent");
  std::cout << "all memory is right, with " << number << '\n' << std::flush;
  pause();
}
