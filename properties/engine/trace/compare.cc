#include "properties/engine/trace/compare.h"

#include <algorithm>
#include <type_traits>

#include "system/text/text.h"

namespace traces {
namespace {

std::string moment(std::uint64_t events, simnet::Time at) {
  return fmt::format("event {} ({:.6f} s)", events, seconds(at));
}

const Checkpoint* at_event(const std::vector<Checkpoint>& checkpoints, std::uint64_t events) {
  const auto found = std::ranges::lower_bound(checkpoints, events, {},
                                              [](const Checkpoint& c) { return c.events; });
  return found != checkpoints.end() && found->events == events ? &*found : nullptr;
}

std::string parting(const Checkpoint& last_same, const std::string& until, const std::string& how) {
  return "the runs part between " + moment(last_same.events, last_same.at) + " and " + until +
         ": " + how;
}

// How a member of the verdict differs; empty: it does not.
template <class T>
std::string difference(const char* name, const T& was, const T& is) {
  const char* const quote = std::is_integral_v<T> ? "" : "\"";
  return was == is ? "" : fmt::format("{0} was {1}{2}{1}, is {1}{3}{1}", name, quote, was, is);
}

std::string difference(const Verdict& was, const Verdict& is) {
  for (const std::string& found :
       {difference("outcome", to_string(was.outcome), to_string(is.outcome)),
        difference("property", was.property, is.property), difference("at_us", was.at_us, is.at_us),
        difference("message", was.message, is.message),
        difference("number of aborts", was.aborts.size(), is.aborts.size())}) {
    if (!found.empty()) {
      return found;
    }
  }
  return was.aborts == is.aborts ? "" : "the aborts are others";
}

// Where the checkpoints begin to differ; empty: nowhere. Counts the equal ones in
// `result.checkpoints`.
std::string divergence(const Trace& trace, const Rerun& rerun, Comparison& result) {
  Checkpoint last_same{0, {}, 0};
  for (const Checkpoint& recorded : trace.checkpoints) {
    if (!rerun.whole && recorded.at >= rerun.end) {
      return {};
    }
    const Checkpoint* now = at_event(rerun.checkpoints, recorded.events);
    if (now != nullptr && same(*now, recorded)) {
      last_same = recorded;
      ++result.checkpoints;
      continue;
    }
    const std::string until = moment(recorded.events, recorded.at);
    if (now != nullptr) {
      return parting(last_same, until,
                     "the digest was " + hex(recorded.value) + ", is " + hex(now->value));
    }
    if (rerun.checkpoints.empty() || rerun.checkpoints.back().events < recorded.events) {
      const std::uint64_t events = rerun.checkpoints.empty() ? 0 : rerun.checkpoints.back().events;
      return parting(last_same, until, "this run is over after " + std::to_string(events));
    }
  }
  if (rerun.whole && trace.verdict.whole && trace.verdict.digest != rerun.verdict.digest) {
    return parting(
        last_same, "the end of the run",
        "the digest was " + hex(trace.verdict.digest) + ", is " + hex(rerun.verdict.digest));
  }
  return {};
}

}  // namespace

Comparison compare(const Trace& trace, const Rerun& rerun) {
  Comparison result;
  result.text = divergence(trace, rerun, result);
  if (!result.text.empty()) {
    result.same = false;
    return result;
  }
  const std::string equal = std::to_string(result.checkpoints) + " of " +
                            std::to_string(trace.checkpoints.size()) + " checkpoints";
  if (!rerun.whole || !trace.verdict.whole) {
    result.text = "same as far as both runs went, at " + equal;
    return result;
  }
  const std::string verdicts = difference(trace.verdict, rerun.verdict);
  result.same = verdicts.empty();
  result.text = result.same ? "same verdict and digest, at " + equal
                            : "the same events, but another verdict: " + verdicts;
  return result;
}

}  // namespace traces
