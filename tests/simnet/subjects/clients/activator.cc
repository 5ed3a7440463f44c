// One thread runs libevent's loop for an event with a time-out. Another one activates that event
// now and then, and expects its callback to hear of it.
#include <event2/event.h>
#include <event2/thread.h>
#include <unistd.h>

#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <thread>

namespace {

std::atomic<int> heard = 0;

void on_event(evutil_socket_t, short what, void*) { heard += (what & EV_WRITE) != 0 ? 1 : 0; }

}  // namespace

int main() {
  evthread_use_pthreads();
  event_base* const base = event_base_new();
  event* const work = event_new(base, -1, EV_PERSIST, on_event, nullptr);
  const timeval timeout{0, 100'000};
  event_add(work, &timeout);
  std::thread(event_base_dispatch, base).detach();
  for (int sent = 1;; ++sent) {
    event_active(work, EV_WRITE, 0);
    usleep(1000 * (1000 + arc4random_uniform(1000)));
    if (heard != sent) {
      std::printf("wrong: client got only a time-out for activation %d\n", sent);
      pause();
    }
    std::printf("ok activation %d\n", sent);
  }
}
