// Finds the subject of a violation: the ids and hosts that its text names, and the nodes, terms and
// entries of Violation::mentions. The system may add ids that belong to them (Narration::follow).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "traces/story/story.h"

namespace story {

struct Subject {
  std::vector<std::string> ids;
  std::set<std::int64_t> terms;
  std::set<std::int64_t> entries;
  std::set<HostIndex> hosts;
  bool reads = false;  // the violation is about what somebody read

  bool of_the_log() const { return !terms.empty() || !entries.empty(); }
  // Whether the text contains one of the ids.
  bool named_in(std::string_view text) const;
};

// The hosts of the replicas, by their ids in Raft.
using Nodes = std::map<std::int64_t, HostIndex>;
Nodes nodes_of(const Story& story);

Subject subject_of(const Story& story, const Nodes& nodes, const Violation& violation);

// Whether the text contains `id`, not just as a part of a longer id.
bool names(std::string_view text, std::string_view id);

// The ids in a text: words that begin with a letter and contain a digit, without punctuation at
// their end. Each id occurs once in the result.
std::vector<std::string> ids_in(std::string_view text);

// The number after the first occurrence of `word`. Null: there is none.
std::optional<std::int64_t> number_after(std::string_view text, std::string_view word);

// Does nothing if the id is empty or in the list already.
void add_once(std::vector<std::string>& list, const std::string& id);

}  // namespace story
