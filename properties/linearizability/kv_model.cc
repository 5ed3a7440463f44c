// A text that begins no read's result can only be replaced. All such texts are one state, so the
// many orders of appends that nobody has seen cost nothing.
#include "properties/linearizability/kv_model.h"

#include <algorithm>

#include "properties/linearizability/encoding.h"
#include "properties/linearizability/input_error.h"

namespace linearizability {
namespace {

class KvModel final : public Model {
 public:
  KvModel(const Value& initial, const Operations& operations, const std::string& file)
      : operations_(operations), initial_(initial.text) {
    std::map<std::pair<std::string_view, std::string_view>, EffectId> effects;
    for (OpId op = 0; op < operations.size(); ++op) {
      check(operations[op], file);
      const auto [effect, is_new] = effects.try_emplace({operations[op].f, text_of(op)}, op);
      effects_.push_back(effect->second);
      if (observes(op) && operations[op].known()) {
        results_.push_back(text_of(op));
      }
    }
    std::ranges::sort(results_);
  }

  State initial() const override { return state_of(initial_); }
  bool observes(OpId op) const override { return operations_[op].f == "read"; }
  EffectId effect(OpId op) const override { return effects_[op]; }
  bool postpones() const override { return false; }

  bool step(State& state, OpId op) const override {
    if (observes(op)) {
      return is_seen(state) && text_in(state) == text_of(op);
    }
    if (!appends(op)) {
      state = state_of(text_of(op));
    } else if (is_seen(state)) {
      state = state_of(std::string(text_in(state)).append(text_of(op)));
    }
    return true;
  }

  void explain(const State& state, OpId target, const Unknowns& unknowns,
               Explanations& out) const override {
    if (!observes(target) && !appends(target)) {
      return;
    }
    const std::vector<EffectId> available = unknowns.effects();
    std::vector<Explanation> open{{{}, state}};
    for (std::size_t i = 0; i < open.size(); ++i) {
      for (const EffectId effect : available) {
        const auto used = static_cast<std::size_t>(std::ranges::count(open[i].effects, effect));
        if (!out.step() || !out.wants_more()) {
          return;
        }
        // Nothing before a put matters.
        if ((!appends(effect) && i > 0) || (used == unknowns.count(effect) && !out.endless)) {
          continue;
        }
        Explanation way = open[i];
        way.effects.push_back(effect);
        step(way.state, effect);
        if (!is_seen(way.state) || way.state == open[i].state) {
          continue;
        }
        if (State after = way.state; step(after, target) && is_seen(after)) {
          out.ways.push_back(way);
        }
        open.push_back(std::move(way));
      }
    }
  }

  bool is_asked_about(OpId op, OpId target) const override {
    return !observes(op) && !appends(op) && text_of(target).starts_with(text_of(op));
  }

  std::string describe(const State& state) const override {
    return "the key holds " +
           (is_seen(state)
                ? to_short_string(Value::word(Value::Kind::text, std::string(text_in(state))))
                : "a text with which no read begins");
  }
  std::string describe(OpId op) const override { return call_text(operations_[op]); }

 private:
  static void check(const Operation& operation, const std::string& file) {
    const bool reads = operation.f == "read";
    if (!reads && operation.f != "write" && operation.f != "append") {
      refuse(file, operation, false, "f", "get, put or append");
    }
    const Value& value = reads ? operation.result : operation.argument;
    if (!value.is(Value::Kind::text) && !(reads && value.is(Value::Kind::nil))) {
      refuse(file, operation, reads, "value", "a text");
    }
    if (!reads && !operation.result.text.empty()) {  // Porcupine's own logs have ""
      check_echo(file, operation);
    }
  }

  bool appends(OpId op) const { return operations_[op].f == "append"; }
  std::string_view text_of(OpId op) const {
    return observes(op) ? operations_[op].result.text : operations_[op].argument.text;
  }

  // The first result that begins with the text, and the length of the text.
  State state_of(std::string_view text) const {
    const auto first = std::ranges::lower_bound(results_, text);
    return first != results_.end() && first->starts_with(text)
               ? State{first - results_.begin(), std::ssize(text)}
               : State{-1, 0};
  }
  static bool is_seen(const State& state) { return state[0] >= 0; }
  std::string_view text_in(const State& state) const {
    return results_[static_cast<std::size_t>(state[0])].substr(0,
                                                               static_cast<std::size_t>(state[1]));
  }

  const Operations& operations_;
  const std::string initial_;
  std::vector<EffectId> effects_;          // by operation: the first one that does the same
  std::vector<std::string_view> results_;  // of the reads, sorted
};

}  // namespace

std::unique_ptr<Model> make_kv_model(const ModelOptions& options, const Operations& operations,
                                     const std::string& file) {
  if (options.initial && !options.initial->is(Value::Kind::text)) {
    throw InputError("--initial: expected a text with --model kv, got " +
                     to_short_string(*options.initial));
  }
  return std::make_unique<KvModel>(options.initial.value_or(Value()), operations, file);
}

}  // namespace linearizability
