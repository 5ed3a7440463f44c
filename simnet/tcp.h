// A host's TCP, reduced to what a program can observe: bytes in order, half close, back-pressure by
// a bounded window, refusal, reset, and silence. Loss appears as delay (retransmission with
// doubling time-outs) and, after kUserTimeout, as timed_out. A connection outlives its socket until
// all written data has arrived.
//
// Limits: a segment is acknowledged at the instant it arrives (unless the way back is cut), but a
// syn only by its answer. A connection can be accepted half a round trip early, when its syn
// arrives. Window updates are never lost. There is no congestion control.
//
// Decisions:
// - The arrival of a packet and the receive that it completes are one step of the world and two
//   entries of the digest. No event can come between them, so no fault can be planned for that
//   point. A crash just before or after reaches the same states.
// - TCP has no timer for each segment. Whether a link is cut is decided when a packet arrives, and
//   a retransmission is scheduled at that moment.
// - Segments that arrive too early count against the window. Otherwise a single lost packet would
//   let the receiver's buffer grow without limit.
// - A socket cannot be used again after `abort`. Bytes that had arrived are dropped with it, so a
//   stream stays ended after its deadline has passed.
#pragma once

#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/intrusive_ptr.hpp>
#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "simnet/fifo.h"
#include "simnet/io_task.h"
#include "simnet/packet.h"
#include "simnet/time.h"

namespace simnet {

class Host;
class Network;
class World;
class TcpStack;
struct Link;

inline constexpr std::size_t kWindow_bytes = 64 * 1024;
inline constexpr Duration kFirstRetransmit = std::chrono::milliseconds(200);
inline constexpr Duration kLongestRetransmit = std::chrono::seconds(3);
inline constexpr Duration kUserTimeout = std::chrono::seconds(15);

// The destination of a read: the first kCount buffers of the caller's sequence. A stream read may
// be partial, so the others are not needed.
struct ReadBuffers {
  static constexpr std::size_t kCount = 4;
  std::array<asio::mutable_buffer, kCount> buffers;
  std::size_t count = 0;

  template <class Sequence>
  void assign(const Sequence& sequence) {
    count = 0;
    auto it = asio::buffer_sequence_begin(sequence);
    for (; it != asio::buffer_sequence_end(sequence) && count < kCount; ++it) {
      const asio::mutable_buffer buffer(*it);
      if (buffer.size() != 0) {
        buffers[count++] = buffer;
      }
    }
  }
  bool empty() const { return count == 0; }
};
// The data of a write, copied when the write begins: at most kWrite_bytes.
struct WriteBytes {
  PayloadPtr bytes;
};
inline constexpr std::size_t kWrite_bytes = 64 * 1024;

// Hears of every change of a connection or a port, from inside the stack. For a simulated kernel,
// which keeps no operation pending.
class PortWatcher {
 public:
  // `only_room`: nothing but that more may be written.
  virtual void port_changed(bool only_room) = 0;

 protected:
  ~PortWatcher() = default;
};

// Stands between a program and its end of a connection, like a proxy on the program's machine. Both
// functions are called from inside the stack.
class StreamFilter {
 public:
  virtual void on_arrived(std::string_view bytes) = 0;  // in place of the program
  virtual void on_written(std::string_view bytes) = 0;  // in place of the network

 protected:
  ~StreamFilter() = default;
};

// One end of a connection, owned by the stack and by the program's socket.
class TcpEnd {
 public:
  TcpEnd(TcpStack& stack, EndId id, std::uint32_t peer_host, EndId peer_id);

  EndId id() const { return id_; }
  EndId peer_id() const { return peer_id_; }
  std::uint32_t peer_host() const { return peer_host_; }
  asio::ip::tcp::endpoint local;
  asio::ip::tcp::endpoint remote;

  // Called by the socket. Results arrive as later events. Reads complete in the order in which they
  // began, and so do writes.
  void start_connect(IoTaskPtr task);
  void start_read(IoTaskPtr task);   // REQUIRES: details() is a ReadBuffers
  void start_write(IoTaskPtr task);  // REQUIRES: details() is a WriteBytes
  void start_wait_read(IoTaskPtr task);
  void start_wait_write(IoTaskPtr task);
  void start_wait_error(IoTaskPtr task) { wait_errors_.add(std::move(task)); }
  // Never block. Error: would_block when nothing can be read or written.
  std::size_t read_now(const ReadBuffers& into, error_code& error);
  std::size_t write_now(const WriteBytes& from, error_code& error);
  std::size_t available() const { return unread_bytes_; }
  // Nothing more will come: the peer has closed its side, or the connection is broken.
  bool ended() const { return received_fin_ || error_; }
  error_code shutdown(bool receive, bool send);
  void set_send_limit(std::size_t bytes) { send_limit_bytes_ = bytes; }
  // The program closes its socket. The peer gets a reset if `with_reset` is true or there is unread
  // data.
  void close(bool with_reset);
  // Ends all pending operations, or one, with operation_aborted.
  void cancel();
  void cancel(const IoTask* task);
  // Pending and later operations fail with `error`; the peer sees a reset.
  void abort(error_code error);

  // For a simulated kernel. What it has closed outlives the process, as on Linux.
  void watch(PortWatcher* watcher) {
    watcher_ = watcher;
    outlives_process_ = true;
  }
  // No process has it, so only a power loss of its machine ends it early.
  void detach_from_process() { is_detached_ = true; }
  void start_connect();
  void set_user_timeout(Duration timeout) { user_timeout_ = timeout; }
  std::size_t peek(asio::mutable_buffer into);
  bool writable() const { return write_error() || (connected_ && window_left() > 0); }
  bool has_untold_error() const { return error_ && !error_told_; }
  error_code take_error() { return error_ ? tell_error({}) : error_code(); }
  // Sends a segment without data, which a peer that has forgotten the connection answers with a
  // reset.
  void probe();
  bool all_acknowledged() const { return unacknowledged_.empty(); }

  // For faults. Until as many calls of release_input(), segments are acknowledged but do not reach
  // the program, as behind a proxy that stalls.
  void hold_input() { ++input_holds_; }
  void release_input();
  // The same for the peer's FIN or reset alone, so that what it has sent before is read first.
  void hold_close() { ++close_holds_; }
  void release_close();
  bool has_held_close() const;
  // For faults. A guest's thread that has read from this end does not go on before that time.
  void stall_reader_until(Time until) { reader_resumes_ = until; }
  Time reader_resumes() const { return reader_resumes_; }
  std::uint32_t stalled_reads = 0;  // counted by the simulated kernel

  // Null: bytes pass directly. What a filter passes on is not limited by the window.
  void set_filter(StreamFilter* filter) { filter_ = filter; }
  void pass_to_program(std::string_view bytes);
  void pass_to_peer(std::string_view bytes);

  // Called by the stack.
  void accept_from_syn();
  // Returns false if the segment was answered by a reset. It then counts as not received, so that
  // it is sent again if the reset is lost.
  bool receive(const Packet& segment);
  void acknowledged(std::uint64_t sequence);
  void unanswered(std::uint64_t sequence);
  // Call when the answer to the syn was lost. The syn is sent again, because a dead peer would
  // never repeat its answer.
  void connect_unanswered() { unanswered(kSyn); }
  void window_opened() { continue_write(); }
  // Ends the connection without telling the peer.
  void drop(error_code error);
  void vanish() { stack_ = nullptr; }
  bool connected() const { return connected_; }
  // Whether the program can still read what arrives.
  bool is_open() const { return stack_ != nullptr && !closed_; }
  bool failed() const { return static_cast<bool>(error_); }
  // Bytes that were received but not read, including those that came too early.
  std::size_t held_bytes() const { return unread_bytes_ + early_bytes_; }

 private:
  static constexpr std::uint64_t kSyn = 0;  // the number of the first segment
  struct Unacknowledged {
    Packet segment;
    Time first_sent;
    int tries = 0;
    bool waiting = false;   // a retransmission is scheduled
    bool received = false;  // but an earlier segment was not
  };

  friend class TcpStack;
  friend void intrusive_ptr_add_ref(TcpEnd* end) { ++end->owners_; }
  friend void intrusive_ptr_release(TcpEnd* end) {
    if (--end->owners_ == 0) {
      delete end;
    }
  }

  void send(Packet::Type type, PayloadPtr bytes = nullptr);
  void send_reset();
  void begin_call(std::string_view bytes);
  void fall_silent();
  void tell_watcher(bool only_room) {
    if (watcher_ != nullptr) {
      watcher_->port_changed(only_room);
    }
  }
  void retransmit(std::uint64_t sequence);
  // Returns false if the segment was answered by a reset.
  bool take_in_order(const Packet& segment);
  bool take_early_segments();
  bool is_held(const Packet& segment) const {
    return input_holds_ > 0 || (close_holds_ > 0 && segment.type == Packet::Type::fin);
  }
  void continue_read();
  bool readable() const { return unread_bytes_ > 0 || received_fin_ || error_ || no_receive_; }
  std::size_t consume(const ReadBuffers& into);
  std::size_t consume(asio::mutable_buffer into);
  void announce_window(std::size_t before);
  void continue_write();
  error_code write_error() const;
  error_code tell_error(error_code afterwards);
  std::size_t send_part(const WriteBytes& from);
  std::size_t window_left() const;
  void fail_all(error_code error);
  void forget_if_done();
  World& world() const;

  TcpStack* stack_;  // null once the connection is forgotten or the host crashed
  Link* link_;
  const EndId id_;
  const EndId peer_id_;
  const std::uint32_t peer_host_;
  std::uint32_t owners_ = 0;
  error_code error_;
  bool aborted_ = false;     // by the program: every operation reports the error
  bool error_told_ = false;  // as on Linux, an error of the network is reported once
  bool connected_ = false;
  bool closed_ = false;  // by the program
  bool sent_fin_ = false;
  bool received_fin_ = false;
  bool no_receive_ = false;  // shut down by the program
  bool outlives_process_ = false;
  bool is_detached_ = false;
  // For faults of calls (call_faults.h).
  bool is_client_ = false;
  bool is_in_call_ = false;  // it has written since it last received
  bool loses_answer_ = false;
  bool is_silent_ = false;  // no data passes, and a reset will follow
  bool has_held_reset_ = false;
  std::uint32_t input_holds_ = 0;
  std::uint32_t close_holds_ = 0;
  Time reader_resumes_{};
  Duration stall_{};
  PortWatcher* watcher_ = nullptr;
  StreamFilter* filter_ = nullptr;
  Duration user_timeout_ = kUserTimeout;

  std::uint64_t next_send_ = 0;
  Fifo<Unacknowledged> unacknowledged_;
  std::size_t unacknowledged_bytes_ = 0;
  std::size_t send_limit_bytes_ = kWindow_bytes;

  std::uint64_t next_receive_ = 0;
  std::map<std::uint64_t, Packet> early_;
  std::size_t early_bytes_ = 0;
  Fifo<PayloadPtr> received_;
  std::size_t consumed_ = 0;  // bytes of the first of received_ that were read
  std::size_t unread_bytes_ = 0;

  IoRing connect_;
  IoRing reads_;
  IoRing writes_;
  IoRing wait_reads_;
  IoRing wait_writes_;
  IoRing wait_errors_;
};
using TcpEndPtr = boost::intrusive_ptr<TcpEnd>;

// A listening port, owned by the program's acceptor. Its destruction resets the connections that
// wait in the backlog.
class TcpListener {
 public:
  TcpListener(TcpStack& stack, asio::ip::tcp::endpoint local, std::size_t backlog)
      : stack_(&stack), local_(std::move(local)), backlog_limit_(backlog) {}
  ~TcpListener();
  TcpListener(const TcpListener&) = delete;
  TcpListener& operator=(const TcpListener&) = delete;

  const asio::ip::tcp::endpoint& local() const { return local_; }
  // Completes when take() can return a connection.
  void start_wait(IoTaskPtr task);
  void cancel();
  void cancel(const IoTask* task);
  // Null when nothing waits to be accepted.
  TcpEndPtr take();
  // Call when the handler of a completed wait does not take its connection.
  void decline();
  bool ready() const { return !backlog_.empty(); }
  std::size_t waiting() const { return backlog_.size(); }  // connections, to be accepted
  // For a simulated kernel. While its backlog is full, callers get no answer, as on Linux.
  void watch(PortWatcher* watcher) { watcher_ = watcher; }

 private:
  friend class TcpStack;
  // Completes waits as long as the backlog has a connection for each.
  void serve();

  TcpStack* stack_;  // null after a crash
  const asio::ip::tcp::endpoint local_;
  const std::size_t backlog_limit_;
  Fifo<TcpEndPtr> backlog_;
  std::size_t promised_ = 0;  // connections in the backlog that completed waits may still take
  IoRing waits_;
  PortWatcher* watcher_ = nullptr;
};

class TcpStack {
 public:
  explicit TcpStack(Host& host) : host_(host) {}
  ~TcpStack();

  Host& host() const { return host_; }
  // A machine without power neither sends nor receives.
  bool powered() const { return powered_; }
  void set_powered(bool powered) { powered_ = powered; }

  // Creates the local end of a connection that is to be made.
  TcpEndPtr make_end(std::uint32_t peer_host, asio::ip::tcp::endpoint local,
                     asio::ip::tcp::endpoint remote);
  std::uint16_t ephemeral_port();
  bool port_taken(std::uint16_t port) const { return listeners_.contains(port); }
  // The ports at which other hosts can connect, in ascending order.
  std::vector<std::uint16_t> open_ports() const;
  // Null when the port is taken.
  std::shared_ptr<TcpListener> listen(asio::ip::tcp::endpoint local, std::size_t backlog);
  // For a simulated kernel, which decides who may share a port. A connection goes to one of the
  // listeners whose address fits it best.
  std::shared_ptr<TcpListener> listen_beside(asio::ip::tcp::endpoint local, std::size_t backlog);

  // What a simulated kernel remembers of connections that it has closed first (TIME_WAIT), by port.
  // A power loss empties it.
  struct Lingering {
    Time until;
    Time exclusive_until;  // of those without SO_REUSEADDR
  };
  std::map<std::uint16_t, Lingering>& lingering() { return lingering_; }

  // Called by the network. Returns false if the segment was not received and must be sent again.
  bool receive(std::uint32_t from, const Packet& segment);
  bool answer_reset(std::uint32_t to, const Packet& segment);
  void acknowledged(const Packet& segment);
  void unanswered(const Packet& segment);
  // Resets a connection from outside: both ends see a reset that neither of them sent.
  static void break_connection(Network& network, EndId a, EndId b);
  // All ends, in an order that depends on the seed only.
  std::vector<TcpEndPtr> ends() const;

  // Call when the process is gone. With `say_so`, its peers get resets.
  void reset(bool say_so);

 private:
  friend class TcpEnd;
  friend class TcpListener;
  bool receive_syn(std::uint32_t from, const Packet& segment);
  TcpListener* listener_for(const Packet& syn) const;
  bool waits_for_answer(EndId source) const;
  void keep(TcpEnd& end);
  void forget(TcpEnd& end);

  Host& host_;
  bool powered_ = true;
  std::uint16_t next_port_ = 0;
  std::map<EndId, TcpEndPtr> ends_;
  std::multimap<std::uint16_t, TcpListener*> listeners_;
  std::map<std::uint16_t, Lingering> lingering_;
};

}  // namespace simnet
