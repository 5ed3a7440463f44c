#include "properties/engine/search/seeds/corpus.h"

#include <algorithm>
#include <map>
#include <utility>

namespace fuzz {

Novelty Corpus::add(const Origin& origin, const Result& result, std::int64_t spent_us,
                    simnet::Random& random) {
  constexpr std::size_t kEntriesMax = 100'000;
  const auto shared = std::make_shared<const Origin>(origin);
  const std::size_t before = entries_.size();
  const std::size_t pairs_before = count(Feature::Kind::pair);
  ++runs_;
  std::map<std::uint64_t, std::string> names;
  for (const auto& [name, hits] : result.probes) {
    names.emplace(simnet::hash_bytes(name), name);
  }
  for (const Feature& feature : result.features) {
    const auto known = by_id_.find(feature.id);
    if (known != by_id_.end()) {
      CorpusEntry& entry = entries_[known->second];
      entry.is_saved = false;
      if (random.below(++entry.runs) == 0) {
        entry.feature = feature;
        entry.origin = shared;
      }
    } else if (feature.kind == Feature::Kind::probe) {
      restore({feature, shared, names[feature.id], 1, 0, spent_us});
    } else if (entries_.size() < kEntriesMax) {
      restore({feature, shared, "", 1, 0, spent_us});
    }
  }
  const std::size_t new_pairs = count(Feature::Kind::pair) - pairs_before;
  if (entries_.size() > before + new_pairs) {
    return Novelty::probe_or_state;
  }
  return new_pairs > 0 ? Novelty::only_pairs : Novelty::nothing;
}

void Corpus::restore(CorpusEntry entry) {
  runs_ = std::max(runs_, entry.runs);
  if (by_id_.emplace(entry.feature.id, entries_.size()).second) {
    by_kind_.at(static_cast<std::size_t>(entry.feature.kind)).push_back(entries_.size());
    entries_.push_back(std::move(entry));
  }
}

// The kind is drawn first, because states and pairs far outnumber probes. Then the rarest of a
// sample wins.
std::vector<CorpusEntry> Corpus::choose(std::size_t most, std::uint64_t branches,
                                        simnet::Random& random) {
  constexpr int kSample = 32;
  constexpr std::uint64_t kRareOneIn = 10;
  constexpr std::uint64_t kTriesPerRun = 32;  // so the rarest features are tried many times
  const auto wear = [&](std::size_t i) {
    return kTriesPerRun * entries_[i].runs + entries_[i].tries;
  };
  if (entries_.empty()) {
    return {};
  }
  const std::vector<std::size_t>* of_kind = nullptr;
  while (of_kind == nullptr || of_kind->empty()) {
    of_kind = &by_kind_.at(random.below(Feature::kKinds + 1) % Feature::kKinds);  // probes: 50 %
  }
  std::vector<std::size_t> chosen{(*of_kind)[random.below(of_kind->size())]};
  for (int i = 1; i < kSample; ++i) {
    chosen[0] = std::min({chosen[0], (*of_kind)[random.below(of_kind->size())]},
                         [&](std::size_t a, std::size_t b) { return wear(a) < wear(b); });
  }
  if (entries_[chosen[0]].runs * kRareOneIn > runs_) {
    return {};
  }
  const std::size_t start = random.below(of_kind->size());
  for (std::size_t i = 0; i < of_kind->size() && chosen.size() < most; ++i) {
    const std::size_t other = (*of_kind)[(start + i) % of_kind->size()];
    if (other != chosen[0] && entries_[other].origin == entries_[chosen[0]].origin &&
        wear(other) <= 2 * wear(chosen[0])) {
      chosen.push_back(other);
    }
  }
  std::vector<CorpusEntry> entries;
  for (const std::size_t i : chosen) {
    entries_[i].tries += branches;
    entries_[i].is_saved = false;
    entries.push_back(entries_[i]);
  }
  return entries;
}

}  // namespace fuzz
