// These are facts of mmap(2) and its relatives. Addresses, overcommitting, huge pages and locked
// memory are left out, because they depend on settings.
#include <sys/mman.h>

#include <csetjmp>

#include "tests/simnet/facts/facts.h"

namespace facts {
namespace {

constexpr long kPage = 4096;
constexpr int kWritable = PROT_READ | PROT_WRITE;

char* mapped(std::size_t bytes, int flags = MAP_PRIVATE, int file = -1, int protection = kWritable,
             char* at = nullptr) {
  return static_cast<char*>(
      mmap(at, bytes, protection, flags | (file < 0 ? MAP_ANONYMOUS : 0), file, 0));
}

void say_mapped(const char* what, void* result) { say(what, result == MAP_FAILED ? -1 : 0); }

const char* outcome_of_store(volatile char* at) {
  static sigjmp_buf back;
  static volatile sig_atomic_t fault;
  fault = 0;
  const auto leave = [](int signal, siginfo_t*, void*) {
    fault = signal;
    siglongjmp(back, 1);
  };
  handle(SIGSEGV, 0, leave);
  handle(SIGBUS, 0, leave);
  if (sigsetjmp(back, 1) == 0) {
    *at = 'x';
  }
  std::signal(SIGSEGV, SIG_DFL);
  std::signal(SIGBUS, SIG_DFL);
  return fault == 0 ? "stored" : sigabbrev_np(fault);
}

void anonymous_memory() {
  char* const pages = mapped(3 * kPage);
  say("fresh memory", text_of(pages, 2));
  pages[0] = 'a';
  madvise(pages, kPage, MADV_DONTNEED);
  say("MADV_DONTNEED", text_of(pages, 1));
  pages[0] = 'a';
  say("MAP_FIXED", text_of(mapped(kPage, MAP_PRIVATE | MAP_FIXED, -1, kWritable, pages), 1));
  say_mapped("MAP_FIXED_NOREPLACE",
             mapped(kPage, MAP_PRIVATE | MAP_FIXED_NOREPLACE, -1, kWritable, pages));
  say_mapped("mmap of no bytes", mapped(0));
  say_mapped("mmap of too much", mapped(1UL << 60));
  say("munmap, unaligned", munmap(pages + 1, kPage));
  say("munmap of the middle", munmap(pages + kPage, kPage));
  say("store to the gap", outcome_of_store(pages + kPage));
  say("mprotect of the gap", mprotect(pages + kPage, kPage, PROT_READ));
  mprotect(pages, kPage, PROT_READ);
  say("store to read-only memory", outcome_of_store(pages));
}

void remapping() {
  char* const pages = mapped(2 * kPage);
  pages[0] = 'a';
  say_mapped("mremap, shrink", mremap(pages, 2 * kPage, kPage, 0));
  say_mapped("mremap, grow in place", mremap(pages, kPage, 2 * kPage, 0));
  say("mremap, move",
      text_of(static_cast<char*>(mremap(pages, kPage, 99 * kPage, MREMAP_MAYMOVE)), 2));
}

void private_file_mapping() {
  const int file = file_with("private", "abc");
  char* const view = mapped(kPage, MAP_PRIVATE, file);
  say("private mapping", text_of(view, 5));
  view[0] = 'X';
  say("private mapping, the file stays", content_of(file));
  madvise(view, kPage, MADV_DONTNEED);
  say("private mapping, MADV_DONTNEED", text_of(view, 3));
  say_mapped("writable mapping of a read-only descriptor",
             mapped(kPage, MAP_SHARED, open("private", O_RDONLY)));
  say_mapped("mapping of a pipe", mapped(kPage, MAP_PRIVATE, pipe_ends().near));
}

void shared_file_mapping() {
  const int file = file_with("common", "abc");
  char* const view = mapped(2 * kPage, MAP_SHARED, file);
  view[0] = 'X';
  say("read sees a store", content_of(file));
  must(pwrite(file, "YZ", 2, 2));
  say("a mapping sees a write", text_of(view, 5));
  must(ftruncate(file, 2));
  say("a mapping sees ftruncate", text_of(view, 5));
  say("store beyond the file", outcome_of_store(view + kPage));
  close(file);
  view[1] = 'W';
  munmap(view, 2 * kPage);
  say("a store outlasts close and munmap", take(open("common", O_RDONLY)));
}

void two_mappings_of_a_file() {
  const int file = file_with("twice", "abc");
  char* const writer = mapped(kPage, MAP_SHARED, file);
  char* const reader = mapped(kPage, MAP_SHARED, file, PROT_READ);
  writer[0] = 'X';
  say("second mapping", text_of(reader, 3));
  say("msync", msync(writer, kPage, MS_SYNC));
  say("second mapping after msync", text_of(reader, 3));
  say("store to a read-only mapping", outcome_of_store(reader));
}

void bad_buffers() {
  const int far = pipe_ends().far;
  char* const page = mapped(kPage, MAP_PRIVATE, -1, PROT_NONE);
  say("write from a guard page", write(far, page, 1));
  munmap(page, kPage);
  say("write from unmapped memory", write(far, page, 1));
}

}  // namespace

void tell_memory() {
  anonymous_memory();
  remapping();
  private_file_mapping();
  shared_file_mapping();
  two_mappings_of_a_file();
  bad_buffers();
}

}  // namespace facts
