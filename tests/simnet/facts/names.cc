// These are facts of links, named pipes, devices, folders that are renamed or removed, the time of
// a change of status, and inotify(7).
#include <sys/inotify.h>

#include <climits>
#include <functional>

#include "tests/simnet/facts/children.h"

namespace facts {
namespace {

std::string read_named(const char* path, int flags = 0) {
  const int file = open(path, O_RDONLY | flags);
  return file < 0 ? error_name(errno) : take(file);
}

std::string target_of(const char* path) {
  char target[PATH_MAX];
  return text_of(target, readlink(path, target, sizeof target));
}

void symbolic_links() {
  must(mkdir("deep", 0700));
  must(mkdir("deep/er", 0700));
  file_with("deep/file", "deep");
  say("symlink", symlink("deep/er", "short"));
  say("the same again", symlink("other", "short"));
  say("readlink", target_of("short"));
  say("readlink of a file", target_of("deep/file"));
  say(".. after a link", read_named("short/../file"));
  say("O_NOFOLLOW", read_named("short", O_NOFOLLOW));
  say("lchmod of a link", lchmod("short", 0600));
  struct stat status{};
  must(lstat("short", &status));
  say("lstat", S_ISLNK(status.st_mode) ? status.st_size : 0);
  must(symlink("loop", "loop"));
  say("a loop", read_named("loop"));
  must(symlink("made", "dangling"));
  say("a link to nothing", read_named("dangling"));
  say("O_EXCL does not follow", open("dangling", O_WRONLY | O_CREAT | O_EXCL, 0600));
  file_with("dangling", "through");
  say("O_CREAT does", read_named("made"));
  say("rmdir of a link", rmdir("short"));
  say("unlink of it", unlink("short"));
  say("the folder stays", access("deep/er", F_OK));
  say("a link of the machine", target_of("/bin/sh"));
}

void hard_links() {
  const int file = file_with("one", "text");
  say("link", link("one", "two"));
  say("over another file", link("one", "two"));
  say("of a folder", link("deep", "three"));
  say("names", static_cast<long>(status_of(file).st_nlink));
  must(pwrite(file, "n", 1, 0));
  say("the second name", read_named("two"));
  say("rename to the other name", rename("one", "two"));
  say("unlink of the first", unlink("one"));
  say("names then", static_cast<long>(status_of(file).st_nlink));
}

void renamed_folders() {
  const int folder = must(open("deep", O_RDONLY));
  say("a folder into itself", rename("deep", "deep/er/in"));
  say("over a file", rename("deep", "two"));
  must(mkdir("full", 0700));
  file_with("full/file", "");
  say("over a folder that is not empty", rename("deep", "full"));
  must(unlink("full/file"));
  say("over an empty one", rename("deep", "full"));
  say("the old path", read_named("deep/file"));
  say("the new path", read_named("full/file"));
  say("an open folder follows", take(openat(folder, "er/../file", O_RDONLY)));
}

void named_pipes() {
  say("mkfifo", mkfifo("fifo", 0600));
  say("lchmod, which opens it with O_PATH", lchmod("fifo", 0640));
  say("a writer that does not wait", open("fifo", O_WRONLY | O_NONBLOCK));
  const int early = must(open("fifo", O_RDONLY | O_NONBLOCK));
  say("before any writer", events_of(early));
  close(early);
  const pid_t writer = child([] { return put(open("fifo", O_WRONLY), "abc"); });
  const int reader = must(open("fifo", O_RDONLY));
  say("the writer", end_of(writer));
  say("after the writer", events_of(reader));
  say("what it wrote", take(reader));
  say("then", take(reader));
}

void watched_names() {
  const int watcher = must(inotify_init1(IN_NONBLOCK));
  const auto say_events = [watcher](const char* what) {
    alignas(inotify_event) char bytes[1000];
    std::string told;
    const long size = read(watcher, bytes, sizeof bytes);
    for (long at = 0; at < size;) {
      const auto& event = *reinterpret_cast<const inotify_event*>(bytes + at);
      told += std::to_string(event.wd) + ":" + std::to_string(event.mask) +
              (event.cookie != 0 ? "*" : "") + (event.len > 0 ? event.name : "") + " ";
      at += static_cast<long>(sizeof event + event.len);
    }
    say(what, told);
  };
  must(mkdir("watched", 0700));
  say("a watch", inotify_add_watch(watcher, "watched", IN_ALL_EVENTS));
  say_events("nothing has happened");
  const int file = must(open("watched/new", O_WRONLY | O_CREAT, 0600));
  must(put(file, "a") + put(file, "b") + fchmod(file, 0640) + close(file));
  say_events("a new file");
  say("a watch of it", inotify_add_watch(watcher, "watched/new", IN_MOVE_SELF | IN_DELETE_SELF));
  must(rename("watched/new", "watched/old"));
  say_events("it is renamed");
  must(unlink("watched/old"));
  say_events("it is removed");
  must(mkdir("watched/folder", 0700) + inotify_rm_watch(watcher, 1));
  say_events("a folder, and the end of the watch");
}

void removed_working_folder() {
  must(mkdir("gone", 0700) + chdir("gone") + rmdir("../gone") + mkdir("../gone", 0700));
  say("a file in a removed folder", open("file", O_WRONLY | O_CREAT, 0600));
  char path[PATH_MAX];
  say("its path", getcwd(path, sizeof path) == nullptr ? -1 : 0);
  say("the way out", chdir(".."));
}

void times_of_status() {
  const auto say_whether_newer = [](const char* what, const std::function<int()>& change) {
    struct stat before{};
    struct stat after{};
    must(stat("dated", &before) + usleep(20'000));
    must(change());
    must(stat("dated", &after));
    say(what, std::pair(after.st_ctim.tv_sec, after.st_ctim.tv_nsec) >
                      std::pair(before.st_ctim.tv_sec, before.st_ctim.tv_nsec)
                  ? "newer"
                  : "not newer");
  };
  must(close(must(open("dated", O_WRONLY | O_CREAT, 0600))));
  say_whether_newer("ctime without a change", [] { return 0; });
  say_whether_newer("after chmod", [] { return chmod("dated", 0640); });
  say_whether_newer("after link", [] { return link("dated", "dated too"); });
  say_whether_newer("after its time was set back", [] {
    const timespec times[2] = {{1, 0}, {1, 0}};
    return utimensat(AT_FDCWD, "dated", times, 0);
  });
}

void devices() {
  say("a write to /dev/full", put(must(open("/dev/full", O_WRONLY | O_CREAT, 0600)), "a"));
  say("/dev/tty without a terminal", end_of(child([] {
        must(setsid());
        return open("/dev/tty", O_WRONLY) < 0 ? errno : 0;
      })));
}

}  // namespace

void tell_names() {
  symbolic_links();
  hard_links();
  renamed_folders();
  named_pipes();
  watched_names();
  removed_working_folder();
  times_of_status();
  devices();
}

}  // namespace facts
