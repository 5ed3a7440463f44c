// These are facts about files and folders. What file systems differ in is left out: the order and
// kinds of entries, sizes and link counts of folders, blocks, SEEK_HOLE, O_TMPFILE and O_DIRECT.
#include <dirent.h>
#include <sys/file.h>
#include <sys/sendfile.h>

#include "tests/simnet/facts/facts.h"

namespace facts {
namespace {

std::string listing_of(const char* folder) {
  dirent** entries = nullptr;
  const int count = must(scandir(folder, &entries, nullptr, alphasort));
  std::string names;
  for (int i = 0; i < count; ++i) {
    names.append(i == 0 ? "" : " ").append(entries[i]->d_name);
    std::free(entries[i]);
  }
  std::free(entries);
  return names;
}

void opening() {
  file_with("plain", "abc");
  say("open, missing", open("missing", O_RDONLY));
  say("open, O_EXCL", open("plain", O_CREAT | O_EXCL, 0600));
  say("open, empty name", open("", O_RDONLY));
  say("open, long name", open(std::string(300, 'n').c_str(), O_RDONLY));
  say("open, below a file", open("plain/a", O_RDONLY));
  say("open, far below a file", open("plain/a/b", O_RDONLY));
  say("access, file with a slash", access("plain/", F_OK));
  say("write, read-only", put(open("plain", O_RDONLY), "x"));
  say("read, write-only", take(open("plain", O_WRONLY)));
  say("ftruncate, read-only", ftruncate(open("plain", O_RDONLY), 0));
  say("O_TRUNC", take(open("plain", O_RDWR | O_TRUNC)));
}

void positions_and_sizes() {
  const int file = file_with("sized", "abc");
  say("lseek beyond the end", lseek(file, 2, SEEK_END));
  say("read there", take(file));
  put(file, "z");
  say("a hole", content_of(file));
  say("lseek before the start", lseek(file, -1, SEEK_SET));
  must(ftruncate(file, 1));
  must(ftruncate(file, 3));
  say("cut and grown", content_of(file));
  say("the position stays", lseek(file, 0, SEEK_CUR));
  const int appender = open("sized", O_WRONLY | O_APPEND);
  put(appender, "1");
  must(pwrite(appender, "2", 1, 0));
  say("O_APPEND, also for pwrite", content_of(file));
  say_error("posix_fallocate", posix_fallocate(file, 0, 5000));
  say("size after it", status_of(file).st_size);
  const auto [near, far] = local_ends();
  off_t offset = 3;
  say("sendfile", sendfile(far, file, &offset, 2));
  say("sendfile, offset", offset);
  say("sendfile, bytes", take(near));
}

void renames_and_removals() {
  const int old = file_with("state", "old");
  const int fresh = file_with("state.new", "new");
  say("rename over a file", rename("state.new", "state"));
  say("rename, old name", access("state.new", F_OK));
  const int again = open("state", O_RDONLY);
  say("rename, new name", take(again));
  say_whether("rename keeps the inode", status_of(again).st_ino == status_of(fresh).st_ino);
  say("replaced, content", content_of(old));
  say_whether("replaced, it has no link", status_of(old).st_nlink == 0);
  say_whether("renamed, it has a link", status_of(fresh).st_nlink == 1);
  say("rename to itself", rename("state", "state"));
  say("rename, missing", rename("missing", "state"));
  say("rename, missing folder", rename("state", "missing/state"));
  say("unlink", unlink("state"));
  say("unlink again", unlink("state"));
  file_with("state", "third");
  put(fresh, "N");
  say("unlinked, content", content_of(again));
  say("unlinked, fsync", fsync(fresh));
}

void folders() {
  say("mkdir", mkdir("room", 0700));
  say("mkdir again", mkdir("room/", 0700));
  say("mkdir, missing parent", mkdir("missing/a", 0700));
  const int room = open("room", O_RDONLY | O_DIRECTORY);
  must(mkdirat(room, "b", 0700));
  must(openat(room, "a", O_CREAT, 0600));
  say("listing", listing_of("room"));
  say("folder, read", take(room));
  say("folder, open to write", open("room", O_WRONLY));
  say("folder, unlink", unlink("room"));
  say("rmdir, not empty", rmdir("room"));
  say("rmdir, file", rmdir("room/a"));
  say("rename over a folder", rename("room/a", "room/b"));
  say("rename into a folder", renameat(room, "a", room, "b/c"));
  must(fchdir(room));
  say("listing after fchdir", listing_of("b"));
  must(chdir(".."));
}

void removal_while_listing() {
  must(mkdir("many", 0700));
  for (int i = 0; i < 200; ++i) {
    close(file_with(("many/" + std::string(200, 'n') + std::to_string(i)).c_str(), ""));
  }
  DIR* const folder = opendir("many");
  int removed = 0;
  while (const dirent* entry = readdir(folder)) {
    removed += unlinkat(dirfd(folder), entry->d_name, 0) == 0 ? 1 : 0;
  }
  closedir(folder);
  say("removed while listing", removed);
  say("rmdir", rmdir("many"));
}

void times_of_change() {
  const timespec long_ago[] = {{1000, 0}, {1000, 0}};
  const int file = file_with("dated", "");
  must(futimens(file, long_ago));
  say_whether("futimens sets the time", status_of(file).st_mtime == 1000);
  put(file, "x");
  say_whether("a write changes the time", status_of(file).st_mtime > 1000);
  must(utimensat(AT_FDCWD, ".", long_ago, 0));
  file_with("newcomer", "");
  say_whether("a new file changes its folder's time",
              status_of(open(".", O_RDONLY)).st_mtime > 1000);
}

void file_locks() {
  const int first = file_with("lock", "");
  const int second = open("lock", O_RDWR);
  say("flock", flock(first, LOCK_EX));
  say("flock, opened twice", flock(second, LOCK_EX | LOCK_NB));
  struct flock whole{};
  whole.l_type = F_WRLCK;
  say("F_OFD_SETLK", fcntl(first, F_OFD_SETLK, &whole));
  say("F_OFD_SETLK, opened twice", fcntl(second, F_OFD_SETLK, &whole));
  close(first);
  say("flock after close", flock(second, LOCK_EX | LOCK_NB));
  say("F_SETLK", fcntl(second, F_SETLK, &whole));
}

}  // namespace

void tell_files() {
  opening();
  positions_and_sizes();
  renames_and_removals();
  folders();
  removal_while_listing();
  times_of_change();
  file_locks();
}

}  // namespace facts
