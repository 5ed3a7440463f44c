// What an exhaustive search (search.h) needs to know of a system: its states, the events between
// them, and what must hold. A state is any string of bytes; equal states must have equal bytes.
//
// Every function must depend on its arguments alone, because it is called in several processes. A
// model may keep caches.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "properties/model/parts.h"

namespace exhaustive {

struct Failure {
  std::string property;
  std::string message;
  enum class Kind : std::uint8_t { safety, liveness, abort } kind = Kind::safety;
};

struct Event {
  std::string name;         // follow() finds the event by it
  std::string result = {};  // what came of it
  std::uint64_t tag = 0;    // for Model::tell()
};

struct Step {
  Event event;
  std::string state;  // afterwards
};
using Path = std::vector<Step>;

// A line of the explanation of a path.
struct Line {
  std::size_t step = 0;  // from 1; 0: an event that the search has taken along with the step before
  std::string text;
};

// The events of one state.
class Successors {
 public:
  struct Next {
    std::string state;
    bool is_dependable = true;
    Event event = {};
  };

  explicit Successors(bool describes) : describes_(describes) {}

  // `is_dependable`: the event can always happen sooner or later, as a timeout does, and unlike the
  // arrival of one certain message. The way to a goal must consist of such events.
  void add(std::string state, std::string name, bool is_dependable = true) {
    all_.push_back({std::move(state), is_dependable, {std::move(name)}});
  }
  void add(Next next) { all_.push_back(std::move(next)); }
  // False: nobody reads names, and events that change nothing may be left out.
  bool describes() const { return describes_; }
  std::vector<Next>& all() { return all_; }

 private:
  bool describes_;
  std::vector<Next> all_;
};

class Model {
 public:
  Model() = default;
  Model(const Model&) = delete;
  Model& operator=(const Model&) = delete;
  virtual ~Model() = default;

  virtual std::string first() = 0;
  virtual void expand(std::string_view state, Successors& next) = 0;
  // What is wrong in this state. Null: nothing.
  virtual std::optional<Failure> check(std::string_view state) = 0;
  // Why this state is no goal. Null: it is one. A goal must be reachable from every state.
  virtual std::optional<Failure> unfinished(std::string_view /*state*/) { return std::nullopt; }

  // Replaces the state by the one that stands for all that are symmetric to it.
  virtual void normalise(std::string& /*state*/) {}
  // States with the same number are expanded by the same process, which helps its caches.
  virtual std::uint64_t home(std::string_view state) { return hash_of(state); }
  // By default, a line for each step.
  virtual std::vector<Line> tell(const Path& path);

  Parts parts;
  Parts notes;  // after a search, it has those of all processes
};

}  // namespace exhaustive
