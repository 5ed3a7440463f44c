// epoll(7). As on Linux, a file joins a queue when it announces an event, and is asked again when
// its turn comes.
#pragma once

#include <sys/epoll.h>

#include <deque>
#include <map>

#include "simnet/guests/kernel/files/open_file.h"

namespace guests::kernel {

// With the second names that poll(2) has for reading and writing.
constexpr Events spelled_out(Events events) {
  return events | ((events & POLLIN) != 0 ? POLLRDNORM : 0) |
         ((events & POLLOUT) != 0 ? POLLWRNORM : 0);
}

class Poller final : public OpenFile {
 public:
  Events ready() override;
  void control(int operation, int number, OpenFile& file, const epoll_event* event);
  std::vector<epoll_event> collect(std::size_t most);

 private:
  struct Item {
    Item(Poller& poller, OpenFile& file)
        : watch(file, [this, &poller](Events events) { poller.changed(*this, events); }) {}
    Events ready() const {
      return watch.file() == nullptr ? 0 : spelled_out(watch.file()->ready()) & event.events;
    }

    Watch watch;
    epoll_event event{};
    bool queued = false;
  };
  void changed(Item& item, Events events);
  bool reaches(const OpenFile* other) const;

  std::multimap<int, Item> items_;  // an item outlives its descriptor if that has a duplicate
  std::deque<Item*> queue_;
};

}  // namespace guests::kernel
