// Makes commands that are nearly right out of those of a log: one or two members get a boundary
// value, or the value that another command had there.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "simnet/random.h"
#include "system/lottery/protocol/messages.h"

namespace properties {

// The command's type and, where it has them, its kind of payment and its state. Commands are chosen
// for garbling by class, so that the many successful charges do not crowd out a failed refund.
std::string class_of(lottery::Command command);

class Garbler {
 public:
  explicit Garbler(simnet::StreamKey key);

  void learn(lottery::Command command);
  // Sometimes unchanged, like a late duplicate.
  lottery::Command garbled(lottery::Command command);
  // Of any type, also of one that it has not learnt.
  lottery::Command any();

 private:
  void garble(const std::string& name, std::string& text);
  void garble(const std::string& name, std::int64_t& number);
  template <class Range>
  auto pick(const Range& range) {
    return range[random_.below(std::size(range))];
  }

  simnet::Random random_;
  std::map<std::size_t, std::vector<lottery::Command>> by_type_;
  // By the name of the member.
  std::map<std::string, std::vector<std::string>> texts_;
  std::map<std::string, std::vector<std::int64_t>> numbers_;
};

}  // namespace properties
