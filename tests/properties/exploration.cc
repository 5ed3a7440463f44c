#include "tests/properties/exploration.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>

#include "properties/engine/processes/apart.h"
#include "properties/engine/trace/writer.h"
#include "properties/lottery/generators/generators.h"
#include "simnet/keep_memory.h"
#include "tests/properties/searched.h"
#include "traces/lottery/aim/call_watch.h"
#include "traces/lottery/play.h"
#include "traces/lottery/trace_of.h"

namespace properties {
namespace {

constexpr unsigned kHang_s = 120;  // of processor time; a case takes less than a second

// The outcomes of the cases that have run, by a hash of each case. The file that the variable
// DRAWPROOF_OUTCOMES names shares them between the processes of one run of CTest.
class KnownOutcomes {
 public:
  KnownOutcomes() {
    simnet::keep_freed_memory();
    if (const char* const file = std::getenv("DRAWPROOF_OUTCOMES")) {
      std::ifstream earlier(file);
      std::uint64_t hash = 0;
      for (std::string text; earlier >> hash && std::getline(earlier, text) && !earlier.eof();) {
        known_.emplace(hash, outcome_from_text(text));
      }
      shared_.open(file, std::ios::app);
    }
  }

  const Outcome& of(const Case& one) {
    const std::uint64_t hash = simnet::hash_bytes(rc::toString(one));
    if (!known_.contains(hash)) {
      known_.emplace(hash, run_apart(one));
      shared_ << hash << ' ' << to_text(known_.at(hash)) << std::endl;
    }
    return known_.at(hash);
  }

 private:
  std::map<std::uint64_t, Outcome> known_;
  std::ofstream shared_;
};

// Returns the name of the file; null: the run dies.
std::optional<std::string> save_trace(const Case& one) {
  return traces::Apart(
             [&] {
               const cli::Recipe recipe{one.scenario, one.seed, one.plan, one.workload};
               const traces::Trace trace = cli::trace_of(recipe, cli::play(recipe).report);
               const std::string what = trace.verdict.property.empty()
                                            ? std::string(to_string(trace.verdict.outcome))
                                            : trace.verdict.property;
               std::filesystem::create_directories("findings/generated");
               std::string file =
                   "findings/generated/" + what + "-seed-" + std::to_string(one.seed) + ".json";
               traces::save(trace, file, true, "findings");
               return file;
             },
             kHang_s)
      .wait();
}

struct Failing {
  std::optional<Case> first;
  Case smallest;
  std::set<const Outcome*> shrinks;  // of the cases that were tried
};

void report(const Searched& searched, const Failing& failing) {
  ADD_FAILURE() << searched.failure;
  if (!failing.first) {
    return;
  }
  std::cout << "Found          in case " << searched.passed + 1
            << " of RC_PARAMS=seed=" << asked_seed() << ": " << size_of(*failing.first)
            << "\nShrunk         in " << failing.shrinks.size() << " runs to "
            << size_of(failing.smallest) << "\n";
  if (const std::optional<std::string> file = save_trace(failing.smallest)) {
    std::cout << "Trace          " << std::filesystem::absolute(*file).string() << "\n";
  }
}

}  // namespace

Outcome run_apart(const Case& one) {
  const auto run = [&] {
    std::optional<cli::CallWatch> calls;
    return to_text(run_case(one, [&](Universe& universe) {
      if (std::ranges::any_of(one.plan.faults,
                              [](const auto& it) { return it.at_call.has_value(); })) {
        calls.emplace(universe, one.scenario);
      }
    }));
  };
  const auto text = traces::Apart(run, kHang_s).wait();
  Outcome died;
  died.violations["abort"] = "the simulator's process crashed or hung";
  return text ? outcome_from_text(*text) : died;
}

Searched for_all_cases(const std::function<void(const Case&, const Outcome&)>& property) {
  static KnownOutcomes known;
  Failing failing;
  const Searched searched = check({name_of_this_test(), kGeneratedCases, asked_seed()}, [&] {
    const Case one = *any_case();
    const Outcome& outcome = known.of(one);
    for (const std::string& situation : outcome.situations) {
      RC_CLASSIFY(true, situation);
    }
    if (failing.first) {
      failing.shrinks.insert(&outcome);
    }
    try {
      property(one, outcome);
    } catch (...) {
      failing.first = failing.first.value_or(one);
      failing.smallest = one;
      throw;
    }
  });
  if (!searched.failure.empty()) {
    report(searched, failing);
  }
  return searched;
}

}  // namespace properties
