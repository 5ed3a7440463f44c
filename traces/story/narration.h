// What only a system knows about telling its runs: the words for its events, which of them matter,
// and the tables beside its timeline. Every member may stay empty. Texts are shown as text, never
// as markup.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace story {

struct Event;
struct Step;
struct Story;
struct Violation;

struct EventKind {
  // How much it tells somebody who does not know the code, from 0 to 9. A short explanation has the
  // latest event of each kind that weighs 4 or more, and the latest three of a kind that weighs 9.
  int weight = 1;
  bool decides = false;   // the latest ones explain a violation whose text names nothing
  bool reads = false;     // it changes nothing, and matters only for Narration::about_reads
  bool of_entry = false;  // its member `index` is an entry of Raft's log
};

// The timeline shows a table as it was at the cursor. Rows that the violation names are marked.
struct Table {
  struct Row {
    std::int64_t at_us = 0;  // from then on, until a later row has the same key
    std::string key;
    std::vector<std::string> cells;      // none: the key has no row any more
    bool wrong = false;                  // its last cell is red
    bool settled = false;                // it is shown only if the violation names it
    std::vector<std::int64_t> bar = {};  // up to three parts of a whole, drawn below the row
  };
  std::string title;
  std::vector<std::string> columns;
  std::vector<Row> rows = {};  // in the order of time
  std::size_t most = 12;       // rows at a time beside the marked ones: those that changed last
};

struct Narration {
  // The first three return an empty text for what they have no words for.
  // What the host of an event does, as a predicate: "counts the vote of ada".
  std::function<std::string(const Event&)> describe = {};
  // What it means that a property is violated, as a sentence without its full stop.
  std::function<std::string(std::string_view property)> headline = {};
  // What a host does while a fault gives a setting this value: "answers 2 s late".
  std::function<std::string(const std::string& name, std::int64_t value)> setting = {};
  std::function<std::vector<Table>(const Story&)> tables = {};

  std::function<EventKind(std::string_view event)> kind = {};
  // Changes the ids whose events and messages explain a violation. They begin as those in its text.
  std::function<void(std::vector<std::string>& ids, const Story&, const Violation&)> follow = {};
  std::set<std::string> about_reads = {};  // properties that only reads explain
  std::set<std::string> about_log = {};    // and those that need the messages which replicate a log

  // Up to five colours on the timeline: the part of events' names before the dot, and the word in
  // the legend. The first is also that of all other events.
  std::vector<std::pair<std::string, std::string>> sources = {};
  std::vector<std::string> states = {};   // up to four kinds of spans with a colour of their own
  std::vector<std::string> regions = {};  // whose lanes come first, in this order
  // The steps that explain a violation, about `most`, in place of those that drawproof would
  // choose.
  std::function<std::vector<Step>(const Story&, const Violation&, std::size_t most)> choose = {};
  // Its events are only what programs print, so its calls explain a violation.
  bool is_told_by_calls = false;
};

// What the story's narration says, or else the default.
std::string words_of(const Story& story, const Event& event);
std::string headline_of(const Story& story, std::string_view property);
// `detail`: of a span. Empty: it is no setting, or there are no words for it.
std::string setting_of(const Story& story, const std::string& detail);
EventKind kind_of(const Story& story, const Event& event);

// A member of an event as text. Empty: it has none of this name.
std::string member_of(const Event& event, const std::string& name);

}  // namespace story
