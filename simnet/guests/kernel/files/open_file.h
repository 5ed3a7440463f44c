// What a descriptor of a guest refers to, and the table of its descriptors. Errors everywhere:
// Failure, Refusal.
#pragma once

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>

#include <vector>

#include "simnet/guests/kernel/failure.h"
#include "simnet/guests/kernel/machine.h"
#include "simnet/guests/kernel/memory/memory.h"

namespace guests::kernel {

using Events = unsigned;  // of poll(2)
inline constexpr Events kAnyEvent = ~0U;

class OpenFile;
using PassedFiles = std::vector<std::shared_ptr<OpenFile>>;

struct Owner {
  unsigned user = 0;
  unsigned group = 0;
};

// One attempt to read or write.
struct Transfer {
  std::span<char> bytes;
  int flags = 0;             // of recv(2) and send(2)
  std::string address = {};  // of the sender or the receiver, as a sockaddr
  std::size_t cut_off = 0;   // of a datagram that did not fit
  PassedFiles files = {};
  // Set if a fault stalls the thread that has read the bytes. It tells until when, as of now.
  std::function<Time()> resumes = {};
};

// Hears of changes of a file, as long as both live.
class Watch {
 public:
  Watch(OpenFile& file, std::function<void(Events)> changed);
  ~Watch();
  Watch(const Watch&) = delete;
  Watch& operator=(const Watch&) = delete;

  OpenFile* file() const { return file_; }  // null: it is closed

 private:
  friend class OpenFile;
  OpenFile* file_;
  const std::function<void(Events)> changed_;
};

class OpenFile {
 public:
  OpenFile() = default;
  virtual ~OpenFile();
  OpenFile(const OpenFile&) = delete;
  OpenFile& operator=(const OpenFile&) = delete;

  virtual Events ready() { return POLLIN | POLLOUT; }
  // Neither waits. They return the number of bytes or -errno.
  virtual long read(Transfer& /*into*/) { return -EINVAL; }
  virtual long write(Transfer& /*from*/) { return -EINVAL; }
  virtual std::size_t available() { throw Failure{ENOTTY}; }
  virtual struct stat status() { return status_of(0600); }
  virtual long seek(off_t /*offset*/, int /*whence*/) { return -ESPIPE; }
  virtual long sync() { return -EINVAL; }
  // For mmap(2). Its descriptor is valid while this file and the object live.
  virtual Backing backing() { throw Failure{ENODEV}; }
  // For O_DIRECT, of an offset, a length or an address. Errors: EINVAL.
  virtual void require_aligned(std::uint64_t /*number*/) const {}
  // What its link in /proc says: its path, if it has one.
  virtual std::string description() { return "anon_inode:[file]"; }
  // As opening that link, for a file without a path.
  virtual std::shared_ptr<OpenFile> reopen(int /*access*/) { throw Failure{ENXIO}; }
  virtual bool can_be_watched() { return !S_ISREG(status().st_mode) && !S_ISDIR(status().st_mode); }
  virtual bool is_stream() const { return false; }
  // How long a call waits for this event; 0: for ever.
  virtual Duration timeout(Events /*event*/) const { return {}; }

  static struct stat status_of(mode_t mode, std::size_t size = 0, Owner owner = {});
  void announce(Events events);

  int flags = O_RDWR;  // as fcntl(F_GETFL) has them
  // At the last close.
  std::function<void()> release_locks;
  std::function<void()> tell_closed;
  int signal_target = 0;                // of F_SETOWN
  std::unique_ptr<Watch> signal_watch;  // sends it SIGIO

 private:
  friend class Watch;
  std::vector<Watch*> watches_;
};

class Descriptors {
 public:
  struct Entry {
    std::shared_ptr<OpenFile> file;
    bool closes_on_exec = false;
  };

  bool has_room() const;
  // Errors: EMFILE.
  int first_free(int from = 0) const;
  // Of the flags, O_NONBLOCK and O_CLOEXEC count. In place of `number`, if that is given.
  int add(std::shared_ptr<OpenFile> file, int flags, int number = -1);
  // Errors: EBADF.
  Entry& at(int number);
  bool has(int number) const {
    return number >= 0 && number < end() && entries_[static_cast<std::size_t>(number)].file;
  }
  int end() const { return static_cast<int>(entries_.size()); }
  // Errors: EBADF, and `otherwise` for a file of another kind.
  template <class Kind>
  std::shared_ptr<Kind> as(int number, int otherwise) {
    auto file = std::dynamic_pointer_cast<Kind>(at(number).file);
    require(file != nullptr, otherwise);
    return file;
  }
  void close(int number);
  void close_all();

  int limit = 1024;
  std::function<void(OpenFile&)> on_close;

 private:
  std::vector<Entry> entries_;
};

}  // namespace guests::kernel
