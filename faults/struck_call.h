// Applies a call_error to the one call that its `at_call` names (CallEffect).
#pragma once

#include <optional>
#include <string>

#include "faults/fault.h"
#include "faults/triggers.h"
#include "simnet/tcp.h"
#include "simnet/world.h"

namespace faults {

class StruckCall final : private simnet::PortWatcher {
 public:
  // The effect begins. REQUIRES: strikes_one_call(fault); the world outlives this.
  StruckCall(const Fault& fault, PassingCall call, simnet::World& world);
  ~StruckCall();
  StruckCall(const StruckCall&) = delete;
  StruckCall& operator=(const StruckCall&) = delete;

  void end();
  // Whether the copy of a request is sent from this end.
  bool sends_from(simnet::EndId end) const { return copy_ && copy_->id() == end; }

 private:
  void hold(simnet::EndId end);
  void release();
  void stall_until(simnet::Time until);
  void answer_with(std::int64_t status);
  void connect_to(const simnet::Host& callee);
  void port_changed(bool only_room) override;

  simnet::World& world_;
  const CallEffect effect_;
  PassingCall call_;  // its `request` is what is still to be sent
  std::optional<simnet::EndId> held_;
  bool has_ended_ = false;
  simnet::TcpEndPtr copy_;  // the connection for the copy of a request
};

}  // namespace faults
