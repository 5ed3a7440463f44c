// What has become of each HTTP call of a running world, as its caller has seen it. The calls
// themselves only tell what was sent.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "traces/trial/engine/program_scene.h"

namespace compose {

struct Delivery {
  bool is_heard = false;                  // the answer has reached the caller
  std::int64_t ended_us = calls::kNever;  // then, or when the connection has ended
  std::size_t original = calls::kNone;    // the call of which a fault has made this copy
};

class Deliveries {
 public:
  // Ownership: all outlive it.
  Deliveries(simnet::World& world, const std::vector<calls::Call>& calls,
             const faults::Nemesis& nemesis)
      : world_(world), calls_(calls), nemesis_(nemesis), next_call_(calls.size()) {}

  // Call it before each event.
  void update();
  // By call. Those before this object are missing.
  const std::map<std::size_t, Delivery>& all() const { return all_; }

 private:
  std::size_t original_of(std::size_t copy) const;
  bool has_ended(const calls::Call& call, Delivery& delivery) const;

  simnet::World& world_;
  const std::vector<calls::Call>& calls_;
  const faults::Nemesis& nemesis_;
  std::size_t next_call_;
  std::map<std::size_t, Delivery> all_;
  std::vector<std::size_t> open_;
};

// The path of an HTTP call, with its query.
std::string target_of(const calls::Call& call);

// The status of an HTTP call. 0: it has no answer.
int status_of(const calls::Call& call);
// Whether an answer with this status leaves open what the request has done, or says "later".
bool asks_to_try_again(int status);
// Whether its caller cannot know what it has done, or is told to try again. GraphQL says that with
// the status 200.
bool has_failed(const calls::Call& call, const Delivery& delivery);
// Whether its answer says no. That may be a verdict, such as "sold out", or the way in which this
// server reports a conflict or a broken connection.
bool is_refused(const calls::Call& call);
// The body of its answer if that is a JSON object, and otherwise {}.
faults::Json object_in_answer(const calls::Call& call);

}  // namespace compose
