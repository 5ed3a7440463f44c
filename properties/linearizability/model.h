// A model says what an object does: it is a sequential specification over a state of a few
// integers. It is made for the operations of one object, and refers to them by their numbers.
//
// The search relies on two laws. The file of each model says why the model keeps them, and
// tests/properties/linearizability/twin_test.cc compares every model with a search that does not
// need them. Observers. An operation for which observes() is true never changes the state.
// Postponement. Let u be an operation of unknown outcome, and let another operation t be applicable
// in a state both before and after u. Then either u can take effect after t instead, with the same
// state at the end, or u can be left out and all that follows remains possible.
// A model may break this second law if it says so with postpones().
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "properties/linearizability/history.h"
#include "properties/linearizability/value.h"

namespace linearizability {

using State = std::vector<std::int64_t>;
using OpId = std::uint32_t;      // index among the operations of the object
using EffectId = std::uint32_t;  // operations with the same number do the same to every state

// The operations of unknown outcome that a configuration may still use. Those with the same effect
// are interchangeable, so it is enough to count them.
class Unknowns {
 public:
  virtual ~Unknowns() = default;
  virtual std::size_t count(EffectId effect) const = 0;
  // The effects with a count above 0, ascending.
  virtual std::vector<EffectId> effects() const = 0;
};

// A way to make an operation, the target, applicable: operations of unknown outcome that take
// effect before it.
struct Explanation {
  std::vector<EffectId> effects;  // in the order in which they take effect
  State state;                    // after them
  // Only with Explanations::endless: if set, the state after the target, which then need not be
  // applicable in `state`.
  std::optional<State> behind_target{};
};

struct Explanations {
  std::vector<Explanation> ways;
  std::size_t effort = 0;    // how many steps of search are left
  std::size_t ways_max = 0;  // how many ways the caller wants at most
  // An unknown operation may be used any number of times. One way to each state is then enough, and
  // a way may permit more than any real order of the operations does.
  bool endless = false;
  bool cut = false;  // the search stopped early: there may be more ways
  // Uses up one step. False: none was left.
  bool step() {
    cut = cut || effort == 0;
    return !cut && effort-- > 0;
  }
  // False: there are enough ways. Sets `cut` then.
  bool wants_more() {
    cut = cut || ways.size() >= ways_max;
    return !cut;
  }
};

class Model {
 public:
  virtual ~Model() = default;
  virtual State initial() const = 0;
  virtual bool observes(OpId op) const = 0;
  virtual EffectId effect(OpId op) const = 0;
  // Applies the operation if it can have the result that it had. False: it cannot in this state,
  // which is unchanged.
  virtual bool step(State& state, OpId op) const = 0;
  // Adds the sequences of unknown operations that make the target applicable. The target is
  // applicable after the last operation of the sequence, but neither right before that one nor in
  // `state`. Sequences with few operations come first.
  virtual void explain(const State& state, OpId target, const Unknowns& unknowns,
                       Explanations& out) const = 0;

  // False: unknown operations may be needed before a target that is applicable without them.
  // explain() then adds every sequence that cannot as well take effect after the target.
  virtual bool postpones() const { return true; }

  // Whether people who see that `target` is wrong ask about this operation, as about the write of
  // the value that a read returned.
  virtual bool is_asked_about(OpId /*op*/, OpId /*target*/) const { return false; }

  virtual std::string describe(const State& state) const = 0;
  // "write 3", "read -> 3".
  virtual std::string describe(OpId op) const = 0;
};

enum class ModelKind : std::uint8_t { register_, stock, lock, bank, kv, multi_register };

struct ModelOptions {
  ModelKind kind = ModelKind::register_;
  // The state at the start. register: the value; default nil. stock: the units; required.
  // bank: the balance of every account, or a map from accounts to balances; default 0.
  // lock: not allowed. kv: the text; default empty. multi_register: the value of every register,
  // or a map from keys to values; default nil.
  std::optional<Value> initial;
  bool allow_negative = false;  // bank: accounts may go below zero
  bool nil_is_unknown = false;  // multi_register: a step that has read nil tells nothing
};

// `file` is the name that errors mention. REQUIRES: the operations outlive the model.
// Errors: InputError for an operation that the model does not have, or a wrong option.
std::unique_ptr<Model> make_model(const ModelOptions& options, const Operations& operations,
                                  const std::string& file);

}  // namespace linearizability
