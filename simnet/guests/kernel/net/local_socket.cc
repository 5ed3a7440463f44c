// Sockets of unix(7).
#include <sys/un.h>

#include <utility>

#include "simnet/guests/kernel/kernel.h"
#include "simnet/guests/kernel/net/sockets.h"

namespace guests::kernel {
namespace {

class LocalSocket final : public Socket, public std::enable_shared_from_this<LocalSocket> {
 public:
  LocalSocket(Kernel& kernel, int type) : Socket(kernel, AF_UNIX, type) {}
  ~LocalSocket() override {
    if (const auto peer = peer_.lock(); peer && type_ != SOCK_DGRAM) {
      peer->error_ = !inbox_.empty() || unaccepted_ ? ECONNRESET : 0;
      peer->shut_down(true, true);
    }
    tell_senders();
  }

  void join(LocalSocket& other) {
    point_to(other);
    other.point_to(*this);
  }

  Events ready() override {
    const auto peer = peer_.lock();
    const Events in = inbox_.empty() && callers_.empty() ? 0 : POLLIN;
    const Events out = listens_ || (peer && peer->room() < PIPE_BUF) ? 0 : POLLOUT;
    const bool hung_up = (reading_shut_ && writing_shut_) || (is_unconnected() && !listens_);
    return in | out | (reading_shut_ ? POLLIN | POLLRDHUP : 0) | (hung_up ? POLLHUP : 0) |
           (error_ != 0 ? POLLERR : 0);
  }

  long read(Transfer& into) override {
    require(!is_unconnected(), EINVAL);
    if (inbox_.empty()) {
      return reading_shut_ || (is_stream() && into.bytes.empty()) ? -take_error() : -EAGAIN;
    }
    const long got = inbox_.read(into, is_stream());
    tell_senders();
    return got;
  }

  long write(Transfer& from) override {
    if (writing_shut_) {
      require(is_stream(), EPIPE);  // which sends no signal
      return -EPIPE;
    }
    const auto to = from.address.empty() || type_ != SOCK_DGRAM ? peer_.lock() : find(from.address);
    require(to != nullptr, remote_.empty() ? ENOTCONN : ECONNREFUSED);
    require(is_stream() || std::ssize(from.bytes) <= send_buffer(), EMSGSIZE);
    const std::size_t fits = std::min(from.bytes.size(), to->room());
    if (fits < from.bytes.size() && (!is_stream() || fits < PIPE_BUF)) {
      to->senders_wait_ = true;
      return -EAGAIN;
    }
    if (fits > 0 || !is_stream()) {
      to->inbox_.add(from.bytes.first(fits), name_.empty() ? "" : local_,
                     std::exchange(from.files, {}));
      to->senders_wait_ = to->senders_wait_ || to->room() < PIPE_BUF;
      to->announce(POLLIN);
    }
    return static_cast<long>(fits);
  }

  std::size_t available() override {
    return type_ == SOCK_DGRAM ? inbox_.first_bytes() : inbox_.bytes();
  }
  bool is_stream() const override { return type_ == SOCK_STREAM; }
  void take_passed_files(PassedFiles& into) override { inbox_.take_files(into); }

  void bind(const std::string& address) override {
    require(name_.empty(), EINVAL);
    const std::string written = written_in(address);
    if (written.front() != '\0') {
      require(!kernel_.files.find(path_of(written)), EADDRINUSE);
      const Process& caller = *kernel_.current();
      kernel_.files.make(path_of(written), S_IFSOCK | (ACCESSPERMS & ~caller.mask), caller.owner());
    }
    require(!owner_of(name_of(written)), EADDRINUSE);
    name_ = name_of(written);
    local_ += written + std::string(written.front() == '\0' ? 0 : 1, '\0');
  }

  long connect(const std::string& address) override {
    const auto other = find(address);
    if (type_ == SOCK_DGRAM) {
      point_to(*other);
      return 0;
    }
    require(other->listens_ && !other->reading_shut_, ECONNREFUSED);
    require(remote_.empty(), EISCONN);
    if (other->callers_.size() >= other->backlog_) {
      other->senders_wait_ = true;
      return -EAGAIN;
    }
    LocalSocket& end = *other->callers_.emplace_back(std::make_shared<LocalSocket>(kernel_, type_));
    end.unaccepted_ = true;
    end.local_ = other->local_;
    end.credentials_ = other->credentials_;
    credentials_ = of_caller();
    join(end);
    other->announce(POLLIN);
    return 0;
  }

  void listen(std::size_t backlog) override {
    require(type_ != SOCK_DGRAM, EOPNOTSUPP);
    require(!name_.empty() && remote_.empty(), EINVAL);
    listens_ = true;
    backlog_ = backlog;
    credentials_ = of_caller();
  }

  std::shared_ptr<Socket> accept(std::string& caller) override {
    require(listens_ && !reading_shut_, EINVAL);
    if (callers_.empty()) {
      return nullptr;
    }
    const auto first = callers_.front();
    callers_.pop_front();
    first->unaccepted_ = false;
    caller = first->remote_;
    tell_senders();
    return first;
  }

  void shut_down(bool reading, bool writing) override {
    shut(reading, writing);
    if (const auto peer = peer_.lock(); peer && type_ != SOCK_DGRAM) {
      peer->shut(writing, reading);
    }
  }

  std::string local() override { return local_; }
  std::string remote() override {
    require(!remote_.empty(), ENOTCONN);
    return remote_;
  }

 private:
  int take_error() override { return std::exchange(error_, 0); }
  ucred of_caller() const {
    const Process& caller = *kernel_.current();
    return {caller.id, caller.user.effective, caller.group.effective};
  }
  int send_buffer() const { return option(SOL_SOCKET, SO_SNDBUF, kSocketBuffer); }
  bool is_unconnected() const { return type_ != SOCK_DGRAM && remote_.empty(); }
  std::size_t room() const {
    const auto sender = peer_.lock();
    const auto capacity = static_cast<std::size_t>(sender ? sender->send_buffer() : kSocketBuffer);
    return capacity - std::min(capacity, inbox_.bytes());
  }
  void point_to(LocalSocket& other) {
    peer_ = other.weak_from_this();
    remote_ = other.local_;
    peer_credentials_ = other.credentials_;
  }
  void shut(bool reading, bool writing) {
    reading_shut_ = reading_shut_ || reading;
    writing_shut_ = writing_shut_ || writing;
    announce(kAnyEvent);
  }
  // Who is not connected may have been waiting, too.
  void tell_senders() {
    if (!std::exchange(senders_wait_, room() < PIPE_BUF)) {
      return;
    }
    for (Socket* socket : kernel_.sockets) {
      auto* const other = dynamic_cast<LocalSocket*>(socket);
      if (other != nullptr && (other->peer_.expired() || other->peer_.lock().get() == this)) {
        other->announce(POLLOUT);
      }
    }
  }

  // A path, or an abstract name, which begins with a zero.
  static std::string written_in(const std::string& address) {
    require(address.size() > sizeof(sa_family_t) && unpacked<sa_family_t>(address) == AF_UNIX,
            EINVAL);
    const std::string rest = address.substr(sizeof(sa_family_t));
    return rest.front() == '\0' ? rest : rest.substr(0, rest.find('\0'));
  }
  std::string path_of(const std::string& written) const {
    return kernel_.files.resolve(kernel_.current()->working_folder->path, written);
  }
  std::string name_of(const std::string& written) const {
    return written.front() == '\0' ? written
                                   : std::to_string(kernel_.files.status(path_of(written)).st_ino);
  }
  std::shared_ptr<LocalSocket> owner_of(const std::string& name) const {
    for (Socket* socket : kernel_.sockets) {
      if (auto* const other = dynamic_cast<LocalSocket*>(socket);
          other != nullptr && other->name_ == name) {
        return other->shared_from_this();
      }
    }
    return nullptr;
  }
  std::shared_ptr<LocalSocket> find(const std::string& address) const {
    const std::string written = written_in(address);
    auto other = owner_of(name_of(written));
    if (!other && written.front() != '\0' && kernel_.files.is_of_other_host(path_of(written))) {
      throw Refusal{"for a Unix socket that another machine has made"};
    }
    require(other != nullptr, ECONNREFUSED);
    require(other->type_ == type_, EPROTOTYPE);
    return other;
  }

  Inbox inbox_;
  std::weak_ptr<LocalSocket> peer_;
  std::string name_;  // by which others find it: abstract, or the number of its file
  std::string local_ = packed<sa_family_t>(AF_UNIX);
  std::string remote_;
  std::deque<std::shared_ptr<LocalSocket>> callers_;
  std::size_t backlog_ = 0;
  ucred credentials_ = of_caller();  // when it was made, or began to listen
  bool senders_wait_ = false;
  bool unaccepted_ = false;
  int error_ = 0;
};

}  // namespace

std::shared_ptr<Socket> make_local_socket(Kernel& kernel, int type) {
  return std::make_shared<LocalSocket>(kernel, type);
}

Pair open_pair(Process& process, int type, int flags) {
  process.descriptors.first_free(process.descriptors.first_free() + 1);  // both or none
  const auto first = std::make_shared<LocalSocket>(process.kernel, type);
  const auto second = std::make_shared<LocalSocket>(process.kernel, type);
  first->join(*second);
  return {process.descriptors.add(first, flags), process.descriptors.add(second, flags)};
}

}  // namespace guests::kernel
