#include "traces/fuzz/search/corpus.h"

#include <map>
#include <utility>

#include "traces/fuzz/search/tune.h"

namespace fuzz {

void Corpus::add(const Origin& origin, const Result& result, std::int64_t spent_us,
                 simnet::Random& random) {
  constexpr std::size_t kEntriesMax = 100'000;
  const auto shared = std::make_shared<const Origin>(origin);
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
}

void Corpus::restore(CorpusEntry entry) {
  if (by_id_.emplace(entry.feature.id, entries_.size()).second) {
    by_kind_.at(static_cast<std::size_t>(entry.feature.kind)).push_back(entries_.size());
    entries_.push_back(std::move(entry));
  }
}

// The kind is drawn first, because states and pairs far outnumber probes. Then the rarest of a
// sample wins.
const CorpusEntry& Corpus::choose(std::uint64_t branches, simnet::Random& random) {
  static const std::int64_t kSample = tune("SAMPLE", 32);
  static const std::uint64_t kTriesPerRun = tune("TRIES", 1);
  const std::vector<std::size_t>* of_kind = nullptr;
  while (of_kind == nullptr || of_kind->empty()) {
    of_kind = &by_kind_.at(random.below(Feature::kKinds + 1) % Feature::kKinds);  // probes twice
  }
  CorpusEntry* best = &entries_[(*of_kind)[random.below(of_kind->size())]];
  for (int i = 1; i < kSample; ++i) {
    CorpusEntry& other = entries_[(*of_kind)[random.below(of_kind->size())]];
    if (other.runs * kTriesPerRun + other.tries < best->runs * kTriesPerRun + best->tries) {
      best = &other;
    }
  }
  best->tries += branches;
  best->is_saved = false;
  return *best;
}

}  // namespace fuzz
