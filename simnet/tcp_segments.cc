// The part of TcpEnd that deals with the network: arriving segments, acknowledgements,
// retransmissions, and the loss of the connection.
#include <algorithm>
#include <utility>

#include "simnet/host.h"
#include "simnet/tcp.h"
#include "simnet/world.h"
#include "system/probe/invariant.h"

namespace simnet {

void TcpEnd::accept_from_syn() {
  next_receive_ = 1;  // the syn was number 0
  connected_ = true;
  send(Packet::Type::syn_ack);
}

bool TcpEnd::receive(const Packet& segment) {
  const TcpEndPtr keep(this);
  if (segment.type == Packet::Type::reset) {
    if (close_holds_ > 0) {
      has_held_reset_ = true;
    } else if (!connect_.empty()) {
      drop(asio::error::connection_refused);
    } else {
      drop(received_fin_ ? asio::error::broken_pipe : asio::error::connection_reset);
    }
    return true;
  }
  if (segment.sequence < next_receive_) {
    return true;  // a duplicate
  }
  if (segment.sequence > next_receive_ || is_held(segment)) {
    if (early_.emplace(segment.sequence, segment).second) {
      early_bytes_ += segment.size();
    }
    return true;
  }
  return take_in_order(segment) && take_early_segments();
}

void TcpEnd::release_input() {
  const TcpEndPtr keep(this);
  if (--input_holds_ == 0) {
    take_early_segments();
  }
}

void TcpEnd::release_close() {
  const TcpEndPtr keep(this);
  if (--close_holds_ == 0 && take_early_segments() && std::exchange(has_held_reset_, false)) {
    Packet reset;
    reset.type = Packet::Type::reset;
    receive(reset);
  }
}

bool TcpEnd::has_held_close() const {
  return has_held_reset_ ||
         (!early_.empty() && early_.rbegin()->second.type == Packet::Type::fin);
}

bool TcpEnd::take_early_segments() {
  while (stack_ != nullptr && !early_.empty() && early_.begin()->first == next_receive_ &&
         !is_held(early_.begin()->second)) {
    const Packet next = std::move(early_.begin()->second);
    early_.erase(early_.begin());
    invariant(early_bytes_ >= next.size(), "segments that came early are counted");
    early_bytes_ -= next.size();
    if (!take_in_order(next)) {
      return false;
    }
  }
  return true;
}

bool TcpEnd::take_in_order(const Packet& segment) {
  invariant(segment.sequence == next_receive_, "a connection delivers in order, each segment once");
  ++next_receive_;
  if (segment.type == Packet::Type::data && segment.size() == 0) {
    return true;  // a probe
  }
  if (closed_ && segment.type == Packet::Type::data) {  // nobody will read it
    send_reset();
    drop(asio::error::connection_reset);
    return false;
  }
  if (segment.type == Packet::Type::data) {
    is_in_call_ = false;
    if (loses_answer_ && !is_silent_) {
      fall_silent();
    }
  }
  if (is_silent_) {
    return true;
  }
  switch (segment.type) {
    case Packet::Type::syn_ack:
      connected_ = true;
      if (IoTaskPtr waiting = connect_.take()) {
        complete(std::move(waiting), {});
      }
      acknowledged(kSyn);
      break;
    case Packet::Type::data:
      if (filter_ != nullptr) {
        filter_->on_arrived(segment.bytes->view());
      } else if (!no_receive_) {
        unread_bytes_ += segment.size();
        received_.push_back(segment.bytes);
      }
      continue_read();
      break;
    case Packet::Type::fin:
      received_fin_ = true;
      continue_read();
      forget_if_done();
      break;
    case Packet::Type::syn:
    case Packet::Type::reset:
    case Packet::Type::datagram:
      break;
  }
  tell_watcher(false);
  return true;
}

void TcpEnd::acknowledged(std::uint64_t sequence) {
  if (unacknowledged_.empty()) {
    return;
  }
  // Only its answer acknowledges a syn. A syn that was sent again is repeated until then.
  if (!connected_) {
    if (unacknowledged_.front().tries > 0) {
      unanswered(sequence);
    }
    return;
  }
  std::size_t freed = 0;
  if (unacknowledged_.front().segment.sequence == sequence) {
    freed = unacknowledged_.front().segment.size();
    unacknowledged_.drop_front();
  } else {
    for (Unacknowledged& entry : unacknowledged_) {
      if (entry.segment.sequence == sequence && !entry.received) {
        entry.received = true;
        freed = entry.segment.size();
        entry.segment.bytes = nullptr;
      }
    }
  }
  while (!unacknowledged_.empty() && unacknowledged_.front().received) {
    unacknowledged_.drop_front();
  }
  invariant(freed <= unacknowledged_bytes_, "no more is acknowledged than was sent");
  unacknowledged_bytes_ -= freed;
  continue_write();
  forget_if_done();
}

void TcpEnd::unanswered(std::uint64_t sequence) {
  for (Unacknowledged& entry : unacknowledged_) {
    if (entry.segment.sequence != sequence || entry.waiting || entry.received) {
      continue;
    }
    entry.waiting = true;
    const Duration wait = std::min<Duration>(kLongestRetransmit,
                                             kFirstRetransmit * (1LL << std::min(entry.tries, 10)));
    world().at(world().now() + wait, EventKind::world, stack_->host().id(), sequence,
               [self = TcpEndPtr(this), sequence] { self->retransmit(sequence); });
    return;
  }
}

void TcpEnd::retransmit(std::uint64_t sequence) {
  if (stack_ == nullptr) {
    return;
  }
  for (Unacknowledged& entry : unacknowledged_) {
    if (entry.segment.sequence != sequence || entry.received) {
      continue;
    }
    if (world().now() - entry.first_sent >= user_timeout_) {
      send_reset();
      drop(asio::error::timed_out);
      return;
    }
    entry.waiting = false;
    ++entry.tries;
    world().network().count_retransmission();
    world().network().send(*link_, Packet(entry.segment));
    return;
  }
}

void TcpEnd::drop(error_code error) {
  const TcpEndPtr keep(this);
  if (!error_) {
    error_ = error;
  }
  if (stack_ != nullptr) {
    TcpStack* stack = std::exchange(stack_, nullptr);
    stack->forget(*this);
  }
  unacknowledged_.clear();
  unacknowledged_bytes_ = 0;
  early_.clear();
  early_bytes_ = 0;
  error_told_ = error_told_ || !connect_.empty() || !reads_.empty() || !writes_.empty();
  for (IoRing* ring : {&wait_reads_, &wait_writes_, &wait_errors_}) {
    ring->fail_all({});  // success: the next operation will not block
  }
  fail_all(error_);
  tell_watcher(false);
}

error_code TcpEnd::tell_error(error_code afterwards) {
  return std::exchange(error_told_, true) && !aborted_ ? afterwards : error_;
}

}  // namespace simnet
