// These are facts of poll(2), select(2), epoll(7), eventfd(2) and timerfd_create(2). The edge of a
// write to a pipe that is not empty is left out, because Linux 5.14 changed it.
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/select.h>
#include <sys/timerfd.h>

#include "tests/simnet/facts/facts.h"

namespace facts {
namespace {

int control(int poller, int operation, int file, unsigned events = EPOLLIN) {
  epoll_event event{events, {.fd = file}};
  return epoll_ctl(poller, operation, file, &event);
}

int poller_of(int file, unsigned events) {
  const int poller = epoll_create1(0);
  must(control(poller, EPOLL_CTL_ADD, file, events));
  return poller;
}

std::string next_event(int poller, int timeout_ms = 0) {
  epoll_event event{};
  must(epoll_wait(poller, &event, 1, timeout_ms));
  return event_names(static_cast<int>(event.events));
}

long count_in(int file) {
  eventfd_t count = 0;
  return eventfd_read(file, &count) < 0 ? -1 : static_cast<long>(count);
}

void arm(int timer, itimerspec to, int flags = 0) {
  must(timerfd_settime(timer, flags, &to, nullptr));
}

void polling() {
  const auto [near, far] = pipe_ends();
  pollfd asked[] = {{-1, POLLIN, POLLIN},
                    {200, POLLIN, 0},
                    {far, POLLOUT, 0},
                    {far, POLLOUT, 0},
                    {near, POLLIN, 0}};
  say("poll, count", poll(asked, 5, 0));
  say("poll, negative descriptor", event_names(asked[0].revents));
  say("poll, closed descriptor", event_names(asked[1].revents));
  say("poll, nothing to watch", poll(nullptr, 0, 1));
  say("poll, file", events_of(file_with("polled", "")));
  timespec timeout{0, kMillisecond_ns};
  say("ppoll, time-out", ppoll(&asked[4], 1, &timeout, nullptr));
  timeout.tv_nsec = -1;
  say("ppoll, wrong time-out", ppoll(&asked[4], 1, &timeout, nullptr));
}

void selecting() {
  const auto [near, far] = tcp_ends();
  fd_set in{};
  FD_SET(near, &in);
  fd_set out = in;
  timeval timeout{0, 2000};
  say("select, time-out", select(near + 1, &in, nullptr, nullptr, &timeout));
  say("select, time left", timeout.tv_usec);
  say_whether("select, still in the set", FD_ISSET(near, &in));
  put(far, "x");
  await(near);
  in = out;
  say("select counts both sets", select(near + 1, &in, &out, nullptr, nullptr));
  close(near);
  say("select, closed descriptor", select(near + 1, &in, nullptr, nullptr, &timeout));
}

void epoll_errors() {
  const int counter = eventfd(0, 0);
  const int poller = poller_of(counter, EPOLLIN);
  say("epoll, added twice", control(poller, EPOLL_CTL_ADD, counter));
  say("epoll, not added", control(poller, EPOLL_CTL_MOD, eventfd(0, 0)));
  say("epoll, itself", control(poller, EPOLL_CTL_ADD, poller));
  say("epoll, file", control(poller, EPOLL_CTL_ADD, file_with("watched", "")));
  say("epoll, /dev/null", control(poller, EPOLL_CTL_ADD, open("/dev/null", O_RDONLY)));
  say("epoll, circle", control(poller, EPOLL_CTL_ADD, poller_of(poller, EPOLLIN)));
}

void edges_of_socket() {
  const Ends ends = tcp_ends();
  constexpr unsigned kEdges = EPOLLIN | EPOLLRDHUP | EPOLLET;
  put(ends.far, "abcd");
  receive(ends.near, MSG_PEEK);
  const int poller = poller_of(ends.near, kEdges);
  say("edge, data", next_event(poller));
  take(ends.near, 1);
  say("edge, after a partial read", next_event(poller));
  put(ends.near, "back");
  take(ends.far);
  say("edge, after an own write", next_event(poller, 5));
  put(ends.far, "e");
  say("edge, more data", next_event(poller, kPatience_ms));
  control(poller, EPOLL_CTL_MOD, ends.near, kEdges);
  say("edge, armed again", next_event(poller));
  shutdown(ends.far, SHUT_WR);
  say("edge, end of the stream", next_event(poller, kPatience_ms));
}

void edges_of_listener() {
  const int listener = tcp_listener();
  const int poller = poller_of(listener, EPOLLIN | EPOLLET);
  caller_of(listener);
  say("edge, first caller", next_event(poller, kPatience_ms));
  const int caller = tcp_socket(SOCK_NONBLOCK);
  connect_to(caller, address_of(listener));
  say("edge, connected", next_event(poller_of(caller, EPOLLIN | EPOLLOUT | EPOLLET), kPatience_ms));
  say("edge, second caller", next_event(poller, kPatience_ms));
}

void edge_of_room(const char* what, Ends ends) {
  fill_up(ends.far);
  const int poller = poller_of(ends.far, EPOLLOUT | EPOLLET);
  const auto reader = soon([=] { drain(ends.near); });
  say(what, next_event(poller, kPatience_ms));
  close(ends.far);
}

void edges_of_room() {
  edge_of_room("edge, room in tcp", tcp_ends());
  edge_of_room("edge, room in a pipe", pipe_ends());
  edge_of_room("edge, room in a local socket", local_ends());
}

void epoll_registrations() {
  const int counter = eventfd(1, 0);
  const int poller = poller_of(counter, EPOLLIN | EPOLLONESHOT);
  say("epoll, nested", next_event(poller_of(poller, EPOLLIN)));
  say("one shot", next_event(poller));
  eventfd_write(counter, 1);
  say("one shot, spent", next_event(poller));
  auto other = soon([=] { control(poller, EPOLL_CTL_MOD, counter); });
  say("armed by another thread", next_event(poller, kPatience_ms));
  other.join();
  const int copy = dup(counter);
  close(counter);
  say("epoll, closed with a copy left", next_event(poller));
  close(copy);
  say("epoll, all closed", next_event(poller));
  say("epoll, the number is used again", control(poller, EPOLL_CTL_ADD, eventfd(1, 0)));
  control(poller, EPOLL_CTL_ADD, eventfd(1, 0));
  epoll_event events[2]{};
  epoll_wait(poller, &events[0], 1, 0);
  epoll_wait(poller, &events[1], 1, 0);
  say_whether("epoll takes turns", events[0].data.fd != events[1].data.fd);
}

void event_counters() {
  const int counter = eventfd(0, EFD_NONBLOCK);
  const int poller = poller_of(counter, EPOLLIN | EPOLLET);
  say("eventfd, empty", count_in(counter));
  eventfd_write(counter, 1);
  say("eventfd, edge", next_event(poller));
  say("eventfd, nothing new", next_event(poller));
  eventfd_write(counter, 2);
  say("eventfd, edge without a read", next_event(poller));
  say("eventfd, short read", take(counter, 4));
  say("eventfd, sum", count_in(counter));
  eventfd_write(counter, UINT64_MAX - 1);
  say("eventfd full, events", events_of(counter));
  say("eventfd full, write", eventfd_write(counter, 1));
  say("eventfd, semaphore", count_in(eventfd(5, EFD_SEMAPHORE)));
}

void periodic_timer_file() {
  const int timer = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK);
  const int poller = poller_of(timer, EPOLLIN | EPOLLET);
  say("timerfd, unarmed", count_in(timer));
  arm(timer, {{0, kMillisecond_ns}, {0, kMillisecond_ns}});
  say("timerfd, edge", next_event(poller, kPatience_ms));
  say("timerfd, edge without a read", next_event(poller, 5));
  say_whether("timerfd counts on", count_in(timer) > 1);
  say("timerfd, edge after a read", next_event(poller, kPatience_ms));
  arm(timer, {});
  say("timerfd, disarmed", count_in(timer));
}

void real_time_timer_file() {
  const int timer = timerfd_create(CLOCK_REALTIME, 0);
  arm(timer, {{}, in_ms(3)}, TFD_TIMER_ABSTIME);
  say("real-time timerfd", count_in(timer));
  arm(timer, {{}, {0, 1}}, TFD_TIMER_ABSTIME);
  say("real-time timerfd, long ago", count_in(timer));
  arm(timer, {{1000, 0}, in_ms(-2'500'000)}, TFD_TIMER_ABSTIME);
  say("real-time timerfd, missed periods", count_in(timer));
  itimerspec left{};
  timerfd_gettime(timer, &left);
  say_whether("timerfd_gettime is relative",
              left.it_value.tv_sec > 0 && left.it_value.tv_sec <= 500);
  arm(timer, {{}, {INT64_MAX, 0}}, TFD_TIMER_ABSTIME);
  nap();
  say("timerfd, at the end of time", events_of(timer));
}

}  // namespace

void tell_waits() {
  polling();
  selecting();
  epoll_errors();
  edges_of_socket();
  edges_of_listener();
  edges_of_room();
  epoll_registrations();
  event_counters();
  periodic_timer_file();
  real_time_timer_file();
}

}  // namespace facts
