#include "simnet/guests/kernel/files/poller.h"

#include <algorithm>
#include <utility>

namespace guests::kernel {

Events Poller::ready() { return std::ranges::any_of(queue_, &Item::ready) ? POLLIN : 0; }

void Poller::changed(Item& item, Events events) {
  if ((spelled_out(events) & item.event.events) != 0) {
    if (!std::exchange(item.queued, true)) {
      queue_.push_back(&item);
    }
    announce(POLLIN);
  }
}

bool Poller::reaches(const OpenFile* other) const {
  return this == other || std::ranges::any_of(items_, [other](const auto& item) {
           const auto* inner = dynamic_cast<const Poller*>(item.second.watch.file());
           return inner != nullptr && inner->reaches(other);
         });
}

void Poller::control(int operation, int number, OpenFile& file, const epoll_event* event) {
  const auto* inner = dynamic_cast<const Poller*>(&file);
  require(event != nullptr || operation == EPOLL_CTL_DEL, EFAULT);
  require(file.can_be_watched(), EPERM);
  require(inner != this && operation >= EPOLL_CTL_ADD && operation <= EPOLL_CTL_MOD, EINVAL);
  require(inner == nullptr || !inner->reaches(this), ELOOP);
  Item* known = nullptr;
  for (auto [each, end] = items_.equal_range(number); each != end;) {
    const OpenFile* const watched = each->second.watch.file();
    known = watched == &file ? &each->second : known;
    if (watched == nullptr || (watched == &file && operation == EPOLL_CTL_DEL)) {
      std::erase(queue_, &each->second);
      each = items_.erase(each);
    } else {
      ++each;
    }
  }
  require((known == nullptr) == (operation == EPOLL_CTL_ADD), known == nullptr ? ENOENT : EEXIST);
  if (operation != EPOLL_CTL_DEL) {
    Item& item =
        known != nullptr
            ? *known
            : items_.emplace(std::piecewise_construct, std::tuple(number), std::tie(*this, file))
                  ->second;
    item.event = {event->events | EPOLLERR | EPOLLHUP, event->data};
    changed(item, item.ready());
  }
}

std::vector<epoll_event> Poller::collect(std::size_t most) {
  std::vector<epoll_event> ready;
  for (std::size_t left = queue_.size(); left > 0 && ready.size() < most; --left) {
    Item& item = *queue_.front();
    queue_.pop_front();
    const Events events = item.ready();
    item.queued = events != 0 && (item.event.events & (EPOLLET | EPOLLONESHOT)) == 0;
    if (item.queued) {
      queue_.push_back(&item);
    }
    if (events != 0) {
      ready.push_back({events, item.event.data});
      item.event.events = (item.event.events & EPOLLONESHOT) != 0 ? 0 : item.event.events;
    }
  }
  return ready;
}

}  // namespace guests::kernel
