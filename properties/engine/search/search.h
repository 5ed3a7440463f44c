// A search proposes recipes, and learns from their results. It makes no runs itself and knows no
// system, so it serves every one (properties/engine/runs/system.h). Each folder here is one search.
//
// Results come in the order of the recipes. So a search whose recipes depend only on what it has
// learned ends in the same way with any number of jobs.
#pragma once

#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "properties/engine/runs/queue.h"

namespace search {

class Search {
 public:
  Search() = default;
  Search(const Search&) = delete;
  Search& operator=(const Search&) = delete;
  virtual ~Search() = default;

  // Null: there is none until it has learned more. If no run is under way then, the search is over.
  virtual std::optional<runs::Recipe> next() = 0;
  // False ends the search, because it has found what it looks for.
  virtual bool learn(const runs::Run& run) = 0;
};

// What a command adds to a search. Both may be empty, and end it by returning false.
struct Supervision {
  std::function<bool(const runs::Run&)> on_run = {};  // after the search has learned from it
  std::function<bool()> go_on = {};                   // called several times a second
};

// True: the search has no more recipes. Errors: as for runs::Queue::run().
bool run(Search& search, runs::Queue& queue, const Supervision& supervision = {});

// Recipes that are known in advance.
class Listed final : public Search {
 public:
  explicit Listed(std::vector<runs::Recipe> recipes) : recipes_(std::move(recipes)) {}

  std::optional<runs::Recipe> next() override;
  bool learn(const runs::Run& /*run*/) override { return true; }

 private:
  std::vector<runs::Recipe> recipes_;
  std::size_t next_ = 0;
};

}  // namespace search
