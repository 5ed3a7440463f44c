// The state of the shrinker, on which its passes work: the smallest recipe so far, and functions
// that try a smaller one and keep it if it has the same failure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "properties/engine/shrink/shrink.h"

namespace traces {

class Shrinker {
 public:
  using Pointer = Json::json_pointer;

  Shrinker(Json recipe, std::int64_t at_us, const ShrinkOptions& options);

  const Json& recipe() const { return recipe_; }
  std::int64_t at_us() const { return at_us_; }  // virtual time of its failure
  const ShrinkOptions& options() const { return options_; }
  std::size_t runs() const { return runs_; }
  std::size_t known() const { return known_; }
  bool stopped() const { return stopped_; }

  // Runs the candidate. If it has the failure, it becomes recipe(), and the result is true.
  //
  // `seeds` says how many seeds are tried: that of the candidate and those that follow it. A
  // failure that needs an exact moment may vanish in one universe and come back in another one.
  // Simplifier::variant adds one more try.
  bool take(const Json& candidate, std::size_t seeds = 1) {
    return take_first({candidate}, {seeds}) == 0;
  }
  // The same for several candidates. Keeps the first one that has the failure and returns its
  // index, or the number of candidates if none has it.
  std::size_t take_first(const std::vector<Json>& candidates,
                         const std::vector<std::size_t>& seeds);
  // How many seeds to try for a candidate that keeps `kept` of `now` elements. The larger the step,
  // the more seeds it is worth.
  std::size_t seeds_for(std::size_t kept, std::size_t now) const;
  // Multiplies the result of seeds_for().
  void set_persistence(std::size_t factor) { persistence_ = factor; }

  // Removes the elements of a list that the failure does not need, if the recipe has this list.
  // `parts_max`: see ddmin().
  void thin(const Pointer& list, std::size_t parts_max = SIZE_MAX);
  // Keeps one half of a list with at least two elements. False: the failure needs both. That takes
  // far fewer runs than thin() if the failure needs the whole list.
  bool half(const Pointer& list, std::size_t seeds = 1);
  // Erases members of an object. Those that are not allowed without each other must go together.
  bool drop(const Pointer& object, const std::vector<std::string>& members);
  // The same for several groups of members, one after another.
  void drop_each(const Pointer& object, const std::vector<std::vector<std::string>>& groups);
  // Halves the distance of an integer to `low`, as often as the failure remains.
  void halve(const Pointer& number, std::int64_t low);

 private:
  class Ahead;

  // The candidate with each of its seeds, and its Simplifier::variant.
  std::vector<Json> variants_of(const Json& candidate, std::size_t seeds) const;
  // The recipe without these members of an object. Null: the object has none of them.
  std::optional<Json> without(const Pointer& object, const std::vector<std::string>& members) const;
  // Whether no more runs may start.
  bool exhausted();

  const ShrinkOptions& options_;
  Json recipe_;
  std::int64_t at_us_;
  std::map<std::string, Tried> tried_;  // by the text of the recipe
  std::size_t persistence_ = 1;
  std::size_t runs_ = 0;
  std::size_t known_ = 0;
  bool stopped_ = false;
};

// The passes. Each leaves a recipe with the same failure.
// Removes the virtual time after the failure.
void cut_time(Shrinker& shrinker);
// Removes all or half of the faults, the users and the intents, in turns.
void halve_all(Shrinker& shrinker);
// Remove whole faults, or whole steps and users and then intents. `parts_max`: see ddmin().
void thin_faults(Shrinker& shrinker, std::size_t parts_max);
void thin_users(Shrinker& shrinker, std::size_t parts_max);
// Replaces all steps and intents together by their simplest forms.
bool make_plain(Shrinker& shrinker);
void simplify_intents(Shrinker& shrinker);
void simplify_faults(Shrinker& shrinker);
// Removes choices from the tape. The seed then makes them.
void thin_tape(Shrinker& shrinker);

}  // namespace traces
