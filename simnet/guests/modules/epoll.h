// epoll(7), by which Asio and libuv wait for many descriptors.
#pragma once

#include <sys/epoll.h>

#include <map>
#include <memory>

#include "simnet/guests/modules/descriptor.h"

namespace guests {

class Epoll final : public Descriptor {
 public:
  Epoll();
  ~Epoll() override;

  short ready() override;
  void watch(short events) override;
  // epoll_ctl(2). Returns -errno when it fails.
  int control(int operation, int number, std::shared_ptr<Descriptor> descriptor,
              const epoll_event* event);
  // Those that are ready now; returns how many.
  int collect(epoll_event* events, int most);

 private:
  class Item;

  std::map<int, std::unique_ptr<Item>> items_;
};

}  // namespace guests
