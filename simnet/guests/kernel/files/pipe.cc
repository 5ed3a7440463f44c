#include "simnet/guests/kernel/files/pipe.h"

#include <algorithm>
#include <bit>
#include <climits>

namespace guests::kernel {

PipeEnd::PipeEnd(std::shared_ptr<Pipe> pipe, int access) : pipe_(std::move(pipe)), access_(access) {
  flags = access;
  if (!has(access) && access != O_RDWR) {
    partners_before_ = access == O_RDONLY ? pipe_->writers_opened : pipe_->readers_opened;
  }
  pipe_->readers_opened += access != O_WRONLY ? 1 : 0;
  pipe_->writers_opened += access != O_RDONLY ? 1 : 0;
  tell_others(POLLPRI);  // for those that wait in open(2)
  pipe_->ends.push_back(this);
}

PipeEnd::~PipeEnd() {
  std::erase(pipe_->ends, this);
  if (!has(O_RDONLY) || !has(O_WRONLY)) {
    tell_others(kAnyEvent);
  }
}

// Whether an end has another access: has(O_RDONLY) asks for a writer.
bool PipeEnd::has(int unless_access) const {
  return std::ranges::any_of(pipe_->ends,
                             [&](const PipeEnd* end) { return end->access_ != unless_access; });
}

bool PipeEnd::has_met_partner() const {
  return (access_ == O_RDONLY ? pipe_->writers_opened : pipe_->readers_opened) > partners_before_;
}

std::size_t PipeEnd::room() const {
  return pipe_->capacity - std::min(pipe_->capacity, pipe_->unread.size());
}

void PipeEnd::tell_others(Events events) const {
  for (PipeEnd* const end : pipe_->ends) {
    end->announce(events);
  }
}

int PipeEnd::resize(int bytes) {
  require(bytes <= 1 << 20, EPERM);
  if (bytes >= 0) {
    pipe_->capacity = std::bit_ceil<unsigned>(std::max(bytes, PIPE_BUF));
    tell_others(POLLOUT);
  }
  return static_cast<int>(pipe_->capacity);
}

Events PipeEnd::ready() {
  const Events reading =
      (pipe_->unread.empty() ? 0 : POLLIN) | (!has(O_RDONLY) && has_met_partner() ? POLLHUP : 0);
  const Events writing = (room() < PIPE_BUF ? 0 : POLLOUT) | (has(O_WRONLY) ? 0 : POLLERR);
  return (access_ != O_WRONLY ? reading : 0) | (access_ != O_RDONLY ? writing : 0);
}

long PipeEnd::read(Transfer& into) {
  if (pipe_->unread.empty()) {
    return into.bytes.empty() || !has(O_RDONLY) ? 0 : -EAGAIN;
  }
  const bool was_full = room() < PIPE_BUF;
  const std::size_t got = pipe_->unread.copy(into.bytes.data(), into.bytes.size());
  pipe_->unread.erase(0, got);
  if (was_full) {
    tell_others(POLLOUT);
  }
  return static_cast<long>(got);
}

// Up to PIPE_BUF bytes stay together.
long PipeEnd::write(Transfer& from) {
  if (from.bytes.empty() || !has(O_WRONLY)) {
    return from.bytes.empty() ? 0 : -EPIPE;
  }
  const std::size_t fits = std::min(from.bytes.size(), room());
  if (fits < from.bytes.size() && fits < PIPE_BUF) {
    return -EAGAIN;
  }
  pipe_->unread.append(from.bytes.data(), fits);
  tell_others(POLLIN);
  return static_cast<long>(fits);
}

std::string PipeEnd::description() { return "pipe:[" + std::to_string(pipe_->status.st_ino) + "]"; }

std::shared_ptr<OpenFile> PipeEnd::reopen(int access) {
  const auto end = std::make_shared<PipeEnd>(pipe_, access);
  end->partners_before_ = 0;  // so it does not wait for one
  return end;
}

}  // namespace guests::kernel
