#include "properties/engine/trace/conclusion.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "system/input/exit_code.h"
#include "system/input/options.h"
#include "system/text/text.h"

namespace traces {
namespace {

Conclusion::Kind kind_of_code(int code) {
  switch (code) {
    case input::kHolds:
      return Conclusion::Kind::pass;
    case input::kInconclusive:
    case input::kUnsupported:
    case input::kInterrupted:
      return Conclusion::Kind::inconclusive;
    case input::kUsage:
    case input::kInternalError:
      return Conclusion::Kind::error;
    default:
      return Conclusion::Kind::fail;
  }
}

std::map<BlindSpot::Kind, BlindSpots> by_kind(const BlindSpots& spots) {
  std::map<BlindSpot::Kind, BlindSpots> groups;
  for (const BlindSpot& spot : spots) {
    groups[spot.kind].insert(spot);
  }
  return groups;
}

std::vector<std::string> names_of_kinds(const BlindSpots& spots) {
  std::vector<std::string> names;
  for (const auto& [kind, group] : by_kind(spots)) {
    names.emplace_back(to_string(kind));
  }
  return names;
}

// One for each kind, which keeps the block short.
std::vector<std::string> brief_sentences_of(const BlindSpots& spots) {
  std::vector<std::string> lines;
  for (const auto& [kind, group] : by_kind(spots)) {
    const std::vector<std::string> all = sentences_of(group);
    lines.push_back(all.size() == 1 ? all.front()
                                    : fmt::format("{} (--json has {} more like this)", all.front(),
                                                  all.size() - 1));
  }
  return lines;
}

std::string block_of(const char* label, const std::vector<std::string>& lines) {
  std::string rows;
  for (const std::string& line : lines) {
    rows += fmt::format("{:15}{}\n", std::exchange(label, ""), input::harmless(line));
  }
  return rows;
}

}  // namespace

std::string Conclusion::headline() const {
  switch (exit_code) {
    case input::kLivenessViolated:
      return "FAIL: not everything came to an end";
    case input::kNonDeterminism:
      return "FAIL: two runs that should be the same differ";
    case input::kAborted:
      return "FAIL: a process crashed or hung";
    case input::kQuotaMissed:
      return "FAIL: a reachability check was missed";
    case input::kUnsupported:
      return "INCONCLUSIVE: the simulation lacks what a guest needs";
    case input::kInterrupted:
      return "INCONCLUSIVE: interrupted, and nothing failed so far";
    default:
      constexpr std::array kWords{"PASS", "FAIL", "INCONCLUSIVE", "ERROR, so there is no verdict"};
      return kWords.at(static_cast<std::size_t>(kind));
  }
}

std::vector<std::string> Conclusion::reasons() const {
  std::vector<std::string> lines = sentences_of(gaps);
  if (kind == Kind::inconclusive && can_accept_gaps && !gaps.empty()) {
    BlindSpots all = accepted;
    all.insert(gaps.begin(), gaps.end());
    lines.push_back(fmt::format("If that is intended, write under x-drawproof:  accept: [{}]",
                                fmt::join(names_of_kinds(all), ", ")));
  }
  return lines;
}

std::vector<std::string> Conclusion::caveats() const {
  std::vector<std::string> lines;
  for (const std::string& sentence : sentences_of(accepted)) {
    lines.push_back("Accepted: " + sentence);
  }
  for (const std::string& sentence : sentences_of(not_covered)) {
    lines.push_back("Not covered: " + sentence);
  }
  return lines;
}

// A failure is real whatever else was not evaluated, so it needs no caveat.
Conclusion decide(int code, const BlindSpots& spots, const std::optional<GapKinds>& accepted) {
  Conclusion conclusion{
      .kind = kind_of_code(code), .exit_code = code, .can_accept_gaps = accepted.has_value()};
  if (conclusion.kind == Conclusion::Kind::fail || conclusion.kind == Conclusion::Kind::error) {
    return conclusion;
  }
  if (has_kind(spots, BlindSpot::Kind::host_problem)) {
    return {.kind = Conclusion::Kind::error,
            .exit_code = input::kInternalError,
            .gaps = by_kind(spots).at(BlindSpot::Kind::host_problem)};
  }
  for (const BlindSpot& spot : spots) {
    if (!spot.is_gap()) {
      conclusion.not_covered.insert(spot);
    } else if (accepted && accepted->contains(spot.kind)) {
      conclusion.accepted.insert(spot);
    } else {
      conclusion.gaps.insert(spot);
    }
  }
  if (code == input::kHolds && !conclusion.gaps.empty()) {
    conclusion.kind = Conclusion::Kind::inconclusive;
    conclusion.exit_code = input::kInconclusive;
  }
  return conclusion;
}

std::string rows_of(const Conclusion& conclusion, std::string_view of_pass) {
  const bool has_own_words = conclusion.kind == Conclusion::Kind::pass && !of_pass.empty();
  return block_of("Verdict", {has_own_words ? std::string(of_pass) : conclusion.headline()}) +
         block_of("Because", conclusion.reasons()) +
         block_of("Accepted", brief_sentences_of(conclusion.accepted)) +
         block_of("Not covered", brief_sentences_of(conclusion.not_covered));
}

faults::Json json_of(const Conclusion& conclusion) {
  constexpr std::array kNames{"pass", "fail", "inconclusive", "error"};
  return {{"verdict", kNames.at(static_cast<std::size_t>(conclusion.kind))},
          {"exit_code", conclusion.exit_code},
          {"gaps", names_of_kinds(conclusion.gaps)},
          {"accepted", names_of_kinds(conclusion.accepted)}};
}

}  // namespace traces
