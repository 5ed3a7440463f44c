#include "properties/linearizability/multi_register_model.h"

#include <algorithm>
#include <tuple>

#include "properties/linearizability/encoding.h"

namespace linearizability {
namespace {

class MultiRegisterModel final : public Model {
 public:
  MultiRegisterModel(const ModelOptions& options, const Operations& operations,
                     const std::string& file)
      : operations_(operations) {
    std::map<std::tuple<Cells, Cells, bool>, EffectId> effects;
    for (const Operation& operation : operations) {
      Call call = call_of(operation, options.nil_is_unknown, file);
      const auto op = static_cast<OpId>(calls_.size());
      call.effect =
          effects.try_emplace({call.reads, call.writes, call.is_possible}, op).first->second;
      calls_.push_back(std::move(call));
    }
    const Value given = options.initial.value_or(Value());
    const bool is_map = given.is(Value::Kind::map);
    initial_.assign(keys_.size(), number_of(is_map ? Value() : given));
    for (std::size_t i = 0; is_map && i < given.items.size(); i += 2) {
      if (const auto key = keys_.find(name_of(given.items[i])); key != keys_.end()) {
        initial_[key->second] = number_of(given.items[i + 1]);
      }
    }
  }

  State initial() const override { return initial_; }
  bool observes(OpId op) const override { return calls_[op].writes.empty(); }
  EffectId effect(OpId op) const override { return calls_[op].effect; }
  bool postpones() const override { return false; }

  bool step(State& state, OpId op) const override {
    if (!calls_[op].is_possible || !holds(state, calls_[op].reads)) {
      return false;
    }
    apply(state, calls_[op].writes);
    return true;
  }

  void explain(const State& state, OpId target, const Unknowns& unknowns,
               Explanations& out) const override {
    const std::vector<EffectId> available = unknowns.effects();
    // Sequences are built from their ends; beside each stands what it leaves in the registers.
    std::vector<std::pair<std::vector<EffectId>, Cells>> open(1);
    for (std::size_t i = 0; i < open.size(); ++i) {
      for (const EffectId effect : available) {
        if (!out.step() || !out.wants_more()) {
          return;
        }
        if (!may_precede(calls_[effect], open[i].second, calls_[target])) {
          continue;
        }
        auto [effects, left] = open[i];
        const bool waits = can_wait(calls_[effect], left, calls_[target], state);
        effects.insert(effects.begin(), effect);
        left.insert(calls_[effect].writes.begin(), calls_[effect].writes.end());
        State before = state;
        apply(before, left);
        if (!waits && holds(before, calls_[target].reads)) {
          out.ways.push_back({effects, std::move(before)});
        }
        open.emplace_back(std::move(effects), std::move(left));
      }
    }
  }

  std::string describe(const State& state) const override {
    std::string text;
    for (const auto& [name, key] : keys_) {
      text += (text.empty() ? "" : ", ") + name + " " +
              to_short_string(values_[static_cast<std::size_t>(state[key])]);
    }
    return "the registers hold {" + text + "}";
  }

  std::string describe(OpId op) const override {
    return operations_[op].f + " " + to_short_string(steps_of(operations_[op]));
  }

 private:
  using Cells = std::map<std::size_t, std::int64_t>;  // values by key, both as small integers
  struct Call {
    Cells reads;  // of values that others wrote
    Cells writes;
    bool is_possible = true;  // false: its steps contradict each other
    EffectId effect = 0;      // the first operation that does the same
  };

  static bool holds(const State& state, const Cells& cells) {
    return std::ranges::all_of(cells,
                               [&](const auto& cell) { return state[cell.first] == cell.second; });
  }
  static void apply(State& state, const Cells& cells) {
    std::ranges::for_each(cells, [&](const auto& cell) { state[cell.first] = cell.second; });
  }

  // Whether the unknown operation may be of use before others that leave `left`: something remains
  // of it, and nothing that spoils a read of the target.
  static bool may_precede(const Call& unknown, const Cells& left, const Call& target) {
    bool remains = false;
    for (const auto& [key, value] : unknown.writes) {
      const auto read = target.reads.find(key);
      if (!left.contains(key) && read != target.reads.end() && read->second != value) {
        return false;
      }
      remains = remains || !left.contains(key);
    }
    return remains;
  }

  // Whether the first of a sequence, before others that leave `left`, could as well be left out or
  // come after the target.
  static bool can_wait(const Call& first, const Cells& left, const Call& target,
                       const State& state) {
    bool outlasts = false;
    bool is_overwritten = false;
    for (const auto& [key, value] : first.writes) {
      if (!left.contains(key) && target.reads.contains(key) && state[key] != value) {
        return false;
      }
      (left.contains(key) || target.writes.contains(key) ? is_overwritten : outlasts) = true;
    }
    return !outlasts || !is_overwritten;
  }

  // 1 and "1" are one key, because those of a JSON object are always text.
  static std::string name_of(const Value& key) { return key.is_name() ? key.text : to_string(key); }

  static const Value& steps_of(const Operation& operation) {
    return operation.result.is(Value::Kind::nil) ? operation.argument : operation.result;
  }

  std::int64_t number_of(const Value& value) {
    const auto [found, is_new] = numbers_.try_emplace(value, std::ssize(values_));
    if (is_new) {
      values_.push_back(value);
    }
    return found->second;
  }

  Call call_of(const Operation& operation, bool nil_is_unknown, const std::string& file) {
    const Value& steps = steps_of(operation);
    const bool has_results = &steps == &operation.result;
    const auto is_step = [](const Value& step) {
      const std::string_view name = step_name(step);
      return name == "r" || name == "read" || name == "w" || name == "write";
    };
    if ((!steps.is(Value::Kind::list) && (operation.f != "read" || !steps.is(Value::Kind::nil))) ||
        !std::ranges::all_of(steps.items, is_step)) {
      refuse(file, operation, has_results, "value",
             "steps of the form [:w key value] or [:r key nil]");
    }
    check_steps_echo(file, operation);
    Call call;
    for (const Value& step : steps.items) {
      const std::size_t key = keys_.try_emplace(name_of(step.items[1]), keys_.size()).first->second;
      const std::int64_t value = number_of(step.items[2]);
      if (step_name(step).starts_with('w')) {
        call.writes[key] = value;
      } else if (has_results && !(nil_is_unknown && step.items[2].is(Value::Kind::nil))) {
        const std::int64_t expected = call.writes.contains(key)
                                          ? call.writes[key]
                                          : call.reads.try_emplace(key, value).first->second;
        call.is_possible = call.is_possible && value == expected;
      }
    }
    return call;
  }

  const Operations& operations_;
  std::map<std::string, std::size_t> keys_;
  std::map<Value, std::int64_t> numbers_;
  std::vector<Value> values_;
  std::vector<Call> calls_;
  State initial_;
};

}  // namespace

std::unique_ptr<Model> make_multi_register_model(const ModelOptions& options,
                                                 const Operations& operations,
                                                 const std::string& file) {
  return std::make_unique<MultiRegisterModel>(options, operations, file);
}

}  // namespace linearizability
