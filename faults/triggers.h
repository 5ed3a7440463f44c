// Counts messages, tasks and calls for the faults that name one (Fault::at_message, after_task and
// at_call).
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "faults/fault.h"
#include "simnet/world.h"

namespace faults {

// A request or an answer that is about to leave its sender.
struct PassingCall {
  std::uint64_t id = 0;  // equal for both moments of a call
  CallMoment moment = CallMoment::request;
  std::string caller;
  std::string callee;
  std::string operation;
  std::string serving;
  simnet::EndId caller_end = 0;
  simnet::EndId callee_end = 0;
  std::uint16_t port = 0;             // of the callee
  std::string request = {};           // its bytes, if it is one of HTTP and alone on its connection
  std::uint64_t answer_sequence = 0;  // of the segment with which its answer begins
  bool is_to_provider = false;        // whose gateway keeps a request that outlasts its connection
  std::int64_t request_number = 0;    // as AtCall::request
  std::vector<std::string> writes = {};  // of a COMMIT: the tables that its transaction has changed
  bool is_to_disk = false;  // a sync, whose caller and callee are its machine. It has no answer
};

// Whether the call counts for AtCall::number.
bool is_of(const AtCall& site, const PassingCall& call);

class Triggers {
 public:
  // `strike` gets the number of a fault whose trigger has come. REQUIRES: this lives as long as the
  // world runs.
  Triggers(simnet::World& world, std::function<void(std::size_t)> strike);
  Triggers(const Triggers&) = delete;
  Triggers& operator=(const Triggers&) = delete;
  ~Triggers() = default;

  static bool waits(const Fault& fault) {
    return fault.at_message != 0 || fault.after_task != 0 || fault.at_call;
  }

  // Counts from now on. REQUIRES: waits(fault), and the fault outlives this.
  void arm(std::size_t number, const Fault& fault);
  void disarm(std::size_t number);
  // Returns the numbers of the faults for which this is the moment. `strike` is not called.
  std::vector<std::size_t> due_at(const PassingCall& call);
  // The same for Fault::until_call.
  std::vector<std::size_t> ending_at(const PassingCall& call);

 private:
  struct Armed {
    const Fault* fault = nullptr;
    std::int64_t left = 0;
    std::optional<std::uint64_t> call = {};  // whose answer it waits for
  };

  static std::vector<std::size_t> take_due(std::map<std::size_t, Armed>& waiting,
                                           std::optional<AtCall> Fault::* member,
                                           const PassingCall& call);
  void count(const std::function<bool(const Fault&)>& is_for);

  simnet::World& world_;
  const std::function<void(std::size_t)> strike_;
  std::map<std::size_t, Armed> armed_;
  std::map<std::size_t, Armed> ending_;
};

}  // namespace faults
