// pipe(7), with or without a name.
#pragma once

#include "simnet/guests/kernel/files/open_file.h"

namespace guests::kernel {

class PipeEnd;

struct Pipe {
  explicit Pipe(const struct stat& shown) : status(shown) {}

  const struct stat status;
  std::string unread;
  std::size_t capacity = 65'536;
  std::vector<PipeEnd*> ends;
  std::uint64_t readers_opened = 0;
  std::uint64_t writers_opened = 0;
};

class PipeEnd final : public OpenFile {
 public:
  // `access`: O_RDONLY, O_WRONLY or O_RDWR.
  PipeEnd(std::shared_ptr<Pipe> pipe, int access);
  ~PipeEnd() override;

  // Whether the other end is open, or was since this one is.
  bool has_met_partner() const;
  // Returns its capacity. Negative `bytes` change nothing.
  int resize(int bytes);

  Events ready() override;
  long read(Transfer& into) override;
  long write(Transfer& from) override;
  std::size_t available() override { return pipe_->unread.size(); }
  struct stat status() override { return pipe_->status; }
  bool is_stream() const override { return true; }
  std::string description() override;
  std::shared_ptr<OpenFile> reopen(int access) override;

 private:
  bool has(int unless_access) const;
  std::size_t room() const;
  void tell_others(Events events) const;

  const std::shared_ptr<Pipe> pipe_;
  const int access_;
  std::uint64_t partners_before_ = 0;  // that had come and gone when it was opened
};

}  // namespace guests::kernel
