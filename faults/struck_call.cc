#include "faults/struck_call.h"

#include <algorithm>
#include <array>
#include <utility>

#include "simnet/host.h"

namespace faults {

StruckCall::StruckCall(const Fault& fault, PassingCall call, simnet::World& world)
    : world_(world), effect_(fault.effect), call_(std::move(call)) {
  if (!repeats(fault)) {
    if (simnet::TcpEnd* const held = receiver()) {
      held->hold_input();
    }
    return;
  }
  std::string callee = call_.callee;
  if (effect_ == CallEffect::repeat_elsewhere && fault.at_call) {
    const std::vector<std::string>& all = fault.at_call->callees;
    const auto called = static_cast<std::size_t>(std::ranges::find(all, callee) - all.begin());
    callee = all.at((called + 1) % all.size());
  }
  connect_to(*world.find(callee));
}

StruckCall::~StruckCall() {
  if (copy_) {
    copy_->watch(nullptr);
  }
}

// Null: the connection has gone.
simnet::TcpEnd* StruckCall::receiver() const {
  return world_.network().ends().find(call_.moment == CallMoment::request ? call_.callee_end
                                                                          : call_.caller_end);
}

// The copy comes from the caller's machine, but its program knows nothing of it.
void StruckCall::connect_to(const simnet::Host& callee) {
  simnet::Host& caller = *world_.find(call_.caller);
  copy_ = caller.tcp().make_end(callee.id(), {caller.address(), caller.tcp().ephemeral_port()},
                                {callee.address(), call_.port});
  copy_->watch(this);
  copy_->start_connect();
}

// Sends the request, and drops the answer. The connection is closed for sending only when the
// answer has begun, because many servers take that as a sign to abandon the request.
void StruckCall::port_changed(bool only_room) {
  simnet::error_code ignored;
  if (copy_->connected() && !call_.request.empty()) {
    const simnet::WriteBytes bytes{simnet::Payload::copy_of(call_.request)};
    call_.request.erase(0, copy_->write_now(bytes, ignored));
  }
  if (only_room || copy_->available() == 0) {
    return;
  }
  constexpr std::size_t kRead_bytes = 4096;
  std::array<char, kRead_bytes> dropped{};
  simnet::ReadBuffers into;
  into.assign(simnet::asio::buffer(dropped));
  while (copy_->read_now(into, ignored) > 0) {
  }
  copy_->shutdown(false, true);
}

void StruckCall::end() {
  if (copy_) {
    copy_->watch(nullptr);
    copy_->close(false);
  } else if (effect_ == CallEffect::lose) {
    simnet::TcpStack::break_connection(world_.network(), call_.caller_end, call_.callee_end);
  } else if (simnet::TcpEnd* const held = receiver()) {
    held->release_input();
  }
}

}  // namespace faults
