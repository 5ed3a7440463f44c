// Programs that work on most days. Each has a careless form, which Linux can punish, and a careful
// one, which it cannot. A line that begins with "wrong" says that one of them went wrong.
//
// usage: habits WHAT careless|careful
#include <dirent.h>
#include <fcntl.h>
#include <sys/epoll.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <map>
#include <span>
#include <string>
#include <vector>

namespace {

constexpr useconds_t kStep_us = 100'000;
constexpr off_t kPage_bytes = 4096;

void expect(bool holds, const char* what) {
  if (!holds) {
    std::printf("wrong: %s\n", what);
    std::fflush(stdout);
  }
}

// A page counts once it is synced; the size of "/count" says how many do. After a sync that failed,
// the careless form syncs again without writing again.
int store_pages(bool is_careful) {
  const int pages = open("/pages", O_RDWR | O_CREAT, 0600);
  const int count = open("/count", O_RDWR | O_CREAT, 0600);
  const off_t stored = lseek(count, 0, SEEK_END);
  if (pages < 0 || stored < 0 || fsync(open("/", O_RDONLY)) != 0) {
    return 1;
  }
  for (off_t page = 0; page < stored; ++page) {
    char mark = 0;
    expect(pread(pages, &mark, 1, page * kPage_bytes) < 0 || mark == 'x', "a page is gone");
  }
  for (off_t page = stored;; ++page) {
    for (bool is_written = false, is_synced = false; !is_synced; usleep(kStep_us)) {
      is_written = (is_written && !is_careful) || pwrite(pages, "x", 1, page * kPage_bytes) == 1;
      is_synced = is_written && fsync(pages) == 0;
    }
    if (ftruncate(count, page + 1) == 0) {
      fsync(count);
    }
  }
}

// The careless form takes a short count for the whole.
int append_lines(bool is_careful) {
  const int log = open("/log", O_WRONLY | O_CREAT | O_APPEND, 0600);
  const std::string line(300, 'x');
  for (off_t size = std::ssize(line);; size += std::ssize(line)) {
    for (std::span<const char> rest(line); !rest.empty(); usleep(kStep_us)) {
      if (const ssize_t took = write(log, rest.data(), rest.size()); took > 0) {
        rest = rest.subspan(is_careful ? static_cast<std::size_t>(took) : rest.size());
      }
    }
    expect(lseek(log, 0, SEEK_END) == size, "the log has another size");
  }
}

int list_names(bool is_careful) {
  mkdir("/steps", 0700);
  for (char name = 'a'; name <= 'j'; ++name) {
    close(creat((std::string("/steps/") + name).c_str(), 0600));
  }
  std::string names;
  DIR* const folder = opendir("/steps");
  while (const dirent* entry = readdir(folder)) {
    names += entry->d_name[0] == '.' ? "" : &entry->d_name[0];
  }
  closedir(folder);
  if (is_careful) {
    std::ranges::sort(names);
  }
  expect(names == "abcdefghij", "the names have another order");
  return 0;
}

// The careless form knows that it has no handlers, and so expects no EINTR.
int wait_for_events(bool is_careful) {
  const int poller = epoll_create1(0);
  for (epoll_event event{};;) {
    expect(epoll_wait(poller, &event, 1, 1000) == 0 || (is_careful && errno == EINTR),
           "the wait failed");
  }
}

int write_directly(bool is_careful) {
  alignas(kPage_bytes) static std::array<char, 2 * kPage_bytes> memory{};
  const int file = open("/direct", O_RDWR | O_CREAT | O_DIRECT, 0600);
  const std::size_t off = is_careful ? 0 : 1;
  const auto writes = [&](std::size_t address, std::size_t bytes, std::size_t offset) {
    return pwrite(file, &memory.at(address), bytes, static_cast<off_t>(offset)) >= 0 ||
           errno != EINVAL;
  };
  expect(
      writes(off, kPage_bytes, 0) || writes(0, kPage_bytes + off, 0) || writes(0, kPage_bytes, off),
      "no write is aligned");
  if (is_careful && ftruncate(file, 1000) == 0) {
    expect(read(file, memory.data(), kPage_bytes) == 1000 &&
               read(file, memory.data(), kPage_bytes) == 0,
           "the end cannot be read");
  }
  return 0;
}

// The careless form believes that there is always room.
int reserve_room(bool is_careful) {
  const int file = open("/room", O_RDWR | O_CREAT, 0600);
  for (off_t size = kPage_bytes;; size += kPage_bytes, usleep(kStep_us)) {
    struct statvfs disk{};
    const bool is_full = is_careful && fstatvfs(file, &disk) == 0 && disk.f_bavail == 0;
    expect(is_full || fallocate(file, 0, 0, size) == 0, "there is no room");
  }
}

}  // namespace

int main(int count, char** arguments) {
  const std::vector<std::string> words(arguments, arguments + count);
  const std::map<std::string, int (*)(bool)> all{
      {"sync", store_pages},     {"append", append_lines},   {"list", list_names},
      {"wait", wait_for_events}, {"direct", write_directly}, {"reserve", reserve_room}};
  return words.size() == 3 && all.contains(words[1]) ? all.at(words[1])(words[2] == "careful") : 2;
}
