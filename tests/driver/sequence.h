// A case of a stateful property test as plain data, with RapidCheck's generator for it.
#pragma once

#include <rapidcheck.h>
#include <map>
#include <optional>

#include <cstddef>
#include <iosfwd>
#include <string>
#include <vector>

#include "tests/driver/commands.h"

namespace driver {

struct Sequence {
  struct Step {
    std::size_t command = 0;
    std::vector<int> choices;
  };

  std::vector<int> option_choices;
  std::vector<Step> steps;
  std::string parent_probe = {};  // of a mutation: what the original was chosen for
  std::size_t next_shrink = 0;    // the smaller sequences before this one have just been tried

  Options options() const;
};

std::ostream& operator<<(std::ostream& out, const Sequence& sequence);

// The sequences that have reached rare situations of the lottery's money paths.
class Corpus {
 public:
  void add(const Sequence& sequence, const std::vector<std::string>& probes_hit);
  // A sequence that has hit a probe; a rare probe is more likely. Its `parent_probe` is set. Null:
  // the corpus is empty. REQUIRES: within a generator of RapidCheck.
  std::optional<Sequence> draw() const;

 private:
  struct Entry {
    Sequence latest;
    std::size_t uses = 0;  // the sequences that have hit its probe, or were mutated for that
  };

  std::map<std::string, Entry> by_probe_;
};

// A new sequence, or a mutation of one from the corpus. Ownership: both arguments outlive the
// generator. REQUIRES: the corpus does not change while a sequence is shrunk.
rc::Gen<Sequence> any_sequence(const std::vector<Command>& commands, const Corpus& corpus);

}  // namespace driver
