// The lottery's options of `prove`: its bounds, and which searches they make.
#pragma once

#include <string>
#include <vector>

#include "properties/lottery/purchases/bounds.h"
#include "traces/commands/systems.h"
#include "traces/lottery/prove/tiny_universe.h"

namespace cli {

inline constexpr const char* kAboutProofs =
    "Check within small bounds that nothing is oversold and nobody is charged twice: in every\n"
    "order of events, and under every single fault. By default it makes several searches of\n"
    "orders, with up to 2 buyers and each rarer event. With any of --buyers, --tickets, --keys,\n"
    "--path and --also, it makes one for each path.";

// Errors everywhere: faults::InputError.
class ProveOptions {
 public:
  // Ownership: this object outlives the parse, and `command` outlives plan().
  void add_to(CLI::App& command);
  // For commands::Chosen.
  search::ProofPlan plan(const runs::System& system, const search::Proving& how) const;

 private:
  std::vector<std::function<search::Proof()>> interleavings(const runs::System& system,
                                                            const search::Proving& how) const;
  std::vector<runs::FaultSpace> universes(const search::Proving& how) const;
  std::vector<runs::FaultSpace> scenes(const runs::System& system,
                                       const search::Proving& how) const;
  // Empty: the user has given none.
  std::vector<purchases::Bounds> chosen_bounds() const;

  const CLI::App* command_ = nullptr;
  std::string buyers_;
  std::string tickets_;
  std::string keys_;
  std::vector<std::string> paths_;
  std::vector<std::string> also_;
  UniverseBounds universe_;
};

}  // namespace cli
