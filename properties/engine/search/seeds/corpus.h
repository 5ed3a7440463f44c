// The features that the runs of one scenario have reached, each with one run that leads to it.
//
// Limits: beyond 100,000 features only new probes are added, which bounds its memory.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

#include "properties/engine/runs/task.h"
#include "simnet/random.h"

namespace fuzz {

// A recipe, for a given scenario.
struct Origin {
  std::uint64_t seed = 0;
  Branch branch;
};

struct CorpusEntry {
  Feature feature;  // as `origin` reaches it
  std::shared_ptr<const Origin> origin;
  std::string name;           // of a probe
  std::uint64_t runs = 0;     // that have reached it
  std::uint64_t tries = 0;    // branches that began from it
  std::int64_t first_us = 0;  // how long the search had run when it was first reached
  bool is_saved = false;
};

// What a run has reached that none had before. Pairs are so many that new ones come for hours.
enum class Novelty : std::uint8_t { nothing, only_pairs, probe_or_state };

class Corpus {
 public:
  // Counts the features of a run. Of the runs that reach a feature, each is equally likely to be
  // the one that is kept.
  Novelty add(const Origin& origin, const Result& result, std::int64_t spent_us,
              simnet::Random& random);
  void restore(CorpusEntry entry);
  // A feature that few runs have reached and few branches have left, and then others about as rare
  // with the same origin: at most `most` in all. Each counts `branches` more tries. Empty: the one
  // that was drawn is not rare.
  std::vector<CorpusEntry> choose(std::size_t most, std::uint64_t branches, simnet::Random& random);

  bool empty() const { return entries_.empty(); }
  std::size_t count(Feature::Kind kind) const {
    return by_kind_.at(static_cast<std::size_t>(kind)).size();
  }
  std::vector<CorpusEntry>& entries() { return entries_; }

 private:
  std::vector<CorpusEntry> entries_;
  std::uint64_t runs_ = 0;  // after restore(), those of the most common feature
  std::unordered_map<std::uint64_t, std::size_t> by_id_;
  std::array<std::vector<std::size_t>, Feature::kKinds> by_kind_;
};

}  // namespace fuzz
