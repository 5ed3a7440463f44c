#include "simnet/guests/modules/epoll.h"

#include <cerrno>

namespace guests {
namespace {

static_assert(EPOLLIN == POLLIN && EPOLLOUT == POLLOUT && EPOLLERR == POLLERR &&
              EPOLLHUP == POLLHUP && EPOLLRDHUP == POLLRDHUP);

}  // namespace

// With EPOLLET a descriptor is reported once for each change. Otherwise it is reported as long as
// it is ready.
class Epoll::Item final : public Observer {
 public:
  Item(Epoll& epoll, const std::shared_ptr<Descriptor>& descriptor, const epoll_event& event)
      : epoll_(epoll), descriptor_(descriptor), event_(event) {
    descriptor->observe(*this);
  }
  Item(const Item&) = delete;
  Item& operator=(const Item&) = delete;
  ~Item() {
    if (const auto descriptor = descriptor_.lock()) {
      descriptor->leave(*this);
    }
  }

  bool closed() const { return descriptor_.expired(); }
  void set(const epoll_event& event) {
    event_ = event;
    news_ = true;
  }
  void changed() override {
    news_ = true;
    epoll_.tell();
  }
  // What is to be reported now.
  std::uint32_t events() const {
    const auto descriptor = descriptor_.lock();
    return descriptor && news_ ? static_cast<std::uint16_t>(descriptor->ready()) & wanted() : 0;
  }
  epoll_event report(std::uint32_t events) {
    news_ = (event_.events & EPOLLET) == 0;
    epoll_event result = event_;
    result.events = events;
    if ((event_.events & EPOLLONESHOT) != 0) {
      event_.events = 0;
    }
    return result;
  }
  void watch() {
    if (const auto descriptor = descriptor_.lock()) {
      const auto missing = wanted() & ~static_cast<std::uint16_t>(descriptor->ready());
      descriptor->watch(static_cast<short>(missing));
    }
  }

 private:
  std::uint32_t wanted() const {
    return event_.events == 0 ? 0 : (event_.events & 0xffff) | EPOLLERR | EPOLLHUP;
  }

  Epoll& epoll_;
  const std::weak_ptr<Descriptor> descriptor_;
  epoll_event event_;
  bool news_ = true;
};

Epoll::Epoll() = default;
Epoll::~Epoll() = default;

short Epoll::ready() {
  for (const auto& [number, item] : items_) {
    if (item->events() != 0) {
      return POLLIN;
    }
  }
  return 0;
}

void Epoll::watch(short) {
  std::erase_if(items_, [](const auto& item) { return item.second->closed(); });
  for (const auto& [number, item] : items_) {
    item->watch();
  }
}

int Epoll::control(int operation, int number, std::shared_ptr<Descriptor> descriptor,
                   const epoll_event* event) {
  const auto found = items_.find(number);
  const bool known = found != items_.end() && !found->second->closed();
  if (operation == EPOLL_CTL_ADD) {
    if (known) {
      return -EEXIST;
    }
    items_.insert_or_assign(number, std::make_unique<Item>(*this, descriptor, *event));
  } else if (!known) {
    return -ENOENT;
  } else if (operation == EPOLL_CTL_MOD) {
    found->second->set(*event);
  } else {
    items_.erase(found);
  }
  tell();
  return 0;
}

int Epoll::collect(epoll_event* events, int most) {
  int count = 0;
  for (const auto& [number, item] : items_) {
    if (const std::uint32_t now = count < most ? item->events() : 0; now != 0) {
      events[count++] = item->report(now);
    }
  }
  return count;
}

}  // namespace guests
