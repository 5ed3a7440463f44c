#include "tests/driver/sequence.h"

#include <algorithm>
#include <bit>
#include <ostream>

namespace driver {
namespace {

constexpr std::size_t kStepsMin = 8;
constexpr std::size_t kStepsMax = 40;

struct OptionChoices {
  std::vector<std::int64_t> values;  // the first is the default
  void (*set)(Options& options, std::int64_t value);
};

template <auto kMember>
OptionChoices option(std::vector<std::int64_t> values) {
  return {.values = std::move(values), .set = [](Options& options, std::int64_t value) {
            options.*kMember =
                static_cast<std::remove_reference_t<decltype(options.*kMember)>>(value);
          }};
}

const std::vector<OptionChoices>& all_option_choices() {
  static const std::vector<OptionChoices> kAll{
      option<&Options::tickets>({10, 1, 2, 3, 1000, 1000, 1000, 1000, 1000, 1000}),
      // The provider refuses to charge less than 50. The last two overflow 32 bits when they are
      // multiplied.
      option<&Options::price>(
          {499, 499, 499, 499, 499, 499, 100, 51, 50, 49, 1, 0, 12'345, 999'999'999}),
      option<&Options::balance>({0, 700, 10'000}), option<&Options::provider>({0, 1}),
      option<&Options::on_page>({0, 0, 1}), option<&Options::game>({0, 1, 2}),
      option<&Options::draws>({1, 2, 6, 6, 6, 6}),
      option<&Options::sale_s>({300, 60, 40, 30, 30, 20}), option<&Options::replicas>({3, 1, 1}),
      option<&Options::bank_keys_kept_s>({0, 20}), option<&Options::archive>({0, 0, 1}),
      option<&Options::small_batches>({0, 1}),
      option<&Options::seed>({1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16})};
  return kAll;
}

// With equal chances, whatever size RapidCheck has reached.
int below(std::size_t end) {
  return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange(0, static_cast<int>(end)));
}

// Each sequence lacks a part of the commands, so that the others come more often (swarm testing).
// The first is in all.
std::vector<Sequence::Step> draw_steps(const std::vector<Command>& commands, std::size_t count) {
  std::vector<std::size_t> urn;
  for (std::size_t i = 0; i < commands.size(); ++i) {
    urn.insert(urn.end(), i == 0 || below(3) != 0 ? commands[i].weight : 0, i);
  }
  std::vector<Sequence::Step> steps(count);
  for (Sequence::Step& step : steps) {
    step.command = urn.at(below(urn.size()));
    for (const int choices : commands[step.command].choice_counts) {
      step.choices.push_back(below(choices));
    }
  }
  return steps;
}

Sequence draw_sequence(const std::vector<Command>& commands) {
  Sequence sequence;
  for (const OptionChoices& option : all_option_choices()) {
    sequence.option_choices.push_back(below(option.values.size()));
  }
  sequence.steps = draw_steps(commands, kStepsMin + below(kStepsMax - kStepsMin + 1));
  return sequence;
}

// First without a half of the steps, a quarter, and so on. Then with one choice reset to the
// simplest.
std::vector<Sequence> smaller_than(const Sequence& sequence) {
  std::vector<Sequence> all;
  const std::ptrdiff_t length = std::ssize(sequence.steps);
  for (auto chunk = static_cast<std::ptrdiff_t>(std::bit_floor(sequence.steps.size())); chunk > 0;
       chunk /= 2) {
    for (std::ptrdiff_t end = length; end > 0; end -= chunk) {
      std::vector<Sequence::Step>& steps = all.emplace_back(sequence).steps;
      steps.erase(steps.begin() + std::max<std::ptrdiff_t>(end - chunk, 0), steps.begin() + end);
    }
  }
  for (std::size_t i = 0; i < sequence.option_choices.size(); ++i) {
    if (all_option_choices()[i].values.at(sequence.option_choices[i]) !=
        all_option_choices()[i].values.front()) {
      all.emplace_back(sequence).option_choices[i] = 0;
    }
  }
  for (std::size_t step = 0; step < sequence.steps.size(); ++step) {
    for (std::size_t i = 0; i < sequence.steps[step].choices.size(); ++i) {
      if (sequence.steps[step].choices[i] != 0) {
        all.emplace_back(sequence).steps[step].choices[i] = 0;
      }
    }
  }
  return all;
}

// RapidCheck begins with the first of these after each success. So the list is rotated, to go on
// where it was.
rc::Seq<Sequence> shrinks_of(const Sequence& sequence) {
  std::vector<Sequence> all = smaller_than(sequence);
  for (std::size_t i = 0; i < all.size(); ++i) {
    all[i].next_shrink = i;
  }
  std::ranges::rotate(
      all, all.begin() + static_cast<std::ptrdiff_t>(std::min(sequence.next_shrink, all.size())));
  return rc::seq::fromContainer(std::move(all));
}

}  // namespace

Options Sequence::options() const {
  Options options;
  for (std::size_t i = 0; i < option_choices.size(); ++i) {
    all_option_choices()[i].set(options, all_option_choices()[i].values.at(option_choices[i]));
  }
  return options;
}

std::ostream& operator<<(std::ostream& out, const Sequence& sequence) {
  return out << sequence.steps.size() << " steps";
}

rc::Gen<Sequence> any_sequence(const std::vector<Command>& commands) {
  const auto draw = [&commands] { return draw_sequence(commands); };
  return rc::gen::shrink(rc::gen::noShrink(rc::gen::exec(draw)), &shrinks_of);
}

}  // namespace driver
