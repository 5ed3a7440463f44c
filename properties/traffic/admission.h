// Three properties of the waiting room in front of the sale.
//
// S27: all edges together let in no more users than the sale can take: in any ten seconds at most
// 1.2 times the limit, and one for each edge. Nobody gets tickets reserved without having been let
// in himself.
//
// S28: who has been let in, and knows it, is never sent to the queue.
//
// L9: who waits and stays gets in.
//
// Oracle: what the edges say that they did, what the browsers received, and the purchases of the
// reference. Blind: the order in which users get in.
#pragma once

#include <deque>
#include <set>
#include <string>

#include "properties/evidence/property.h"

namespace properties {

class AdmitsInTime final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  std::deque<simnet::Time> lately_;
  std::set<std::string> admitted_;
  std::set<std::string> edges_;
};

class NeverSentBack final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  std::set<std::string> admitted_;
  std::set<std::string> inside_;  // were admitted, and answered after that
};

class WaitersGetIn final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  std::set<std::string> waiting_;
  std::set<std::string> curious_;  // they do not stay
  std::uint64_t served_ = 0;
};

}  // namespace properties
