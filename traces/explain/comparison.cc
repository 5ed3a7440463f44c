#include "traces/explain/comparison.h"

#include <algorithm>

#include "traces/explain/disturbed.h"
#include "traces/explain/subject.h"
#include "traces/story/slice.h"

namespace run_diff {
namespace {

std::vector<std::size_t> aimed_calls(const Run& run, story::Time_us until_us) {
  std::vector<std::size_t> found;
  for (const story::Span& span : run.story.spans) {
    if (const std::size_t call = struck_call(run, span);
        call != story::kNobody && span.from_us <= until_us) {
      found.push_back(call);
    }
  }
  return found;
}

// A fault that strikes at a time meets calls by chance. So they count only if they are about what
// the violation names, or if they are few.
std::vector<std::size_t> disturbed_writes(const Run& run, const Ids& named) {
  constexpr std::size_t kFew = 3;
  const std::vector<bool> is_about = calls_about(run, named);
  std::vector<std::size_t> found;
  for (const Disturbance& it : disturbances(run)) {
    const story::CallRow& call = run.calls[it.call];
    if ((call.access == story::CallRow::Access::write || call.operation == "COMMIT") &&
        (named.empty() ? !run.ids.of(it.call).empty() : is_about[it.call])) {
      found.push_back(it.call);
    }
  }
  if (named.empty() && found.size() > kFew) {  // then those to other services, such as payments
    std::erase_if(found, [&](std::size_t i) {
      return !run.calls[i].is_http() || run.is_request(i) ||
             run.story.hosts[run.calls[i].caller].role == "user";
    });
  }
  found.resize(named.empty() && found.size() > kFew ? 0 : std::min(found.size(), kFew));
  return found;
}

std::vector<std::size_t> last_call_of_client(const Run& run, const story::Violation& violation) {
  constexpr story::Time_us kJustBefore_us = 1'000'000;
  for (std::size_t i = run.calls.size(); i-- > 0;) {
    const story::CallRow& call = run.calls[i];
    if (call.sent_us <= violation.at_us && run.story.hosts[call.caller].role == "user" &&
        std::ranges::count(violation.hosts, call.caller) != 0) {
      const bool has_gone_wrong = call.has_failed || call.is_unanswered();
      const bool is_recent = call.returned_us + kJustBefore_us >= violation.at_us;
      const bool counts = has_gone_wrong || (is_recent && !run.is_of_final_check(i));
      return counts ? std::vector{i} : std::vector<std::size_t>();
    }
  }
  return {};
}

// A check may list many things that are wrong, and one of them is enough to follow.
Ids ids_of_violation(const Run& run, const story::Violation& violation) {
  Ids ids;
  for (std::string_view rest = violation.what; !rest.empty() && ids.empty();) {
    const std::string_view clause = rest.substr(0, rest.find("; "));
    rest.remove_prefix(std::min(clause.size() + 1, rest.size()));
    ids = run.ids.named_in(clause);
    std::erase_if(ids, [&](const std::string& id) {
      const auto host = std::ranges::find(run.story.hosts, id, &story::Host::name);
      return host != run.story.hosts.end() && host->role != "user";
    });
  }
  if (!run.story.narration.is_told_by_calls) {
    // Its many users share ids such as that of a product.
    constexpr std::size_t kLargeShare = 10;  // one in so many calls
    constexpr std::size_t kFewCalls = 100;
    ids.insert(violation.named.begin(), violation.named.end());
    std::erase_if(ids, [&](const std::string& id) {
      return run.ids.uses_of(id) > std::max(kFewCalls, run.calls.size() / kLargeShare);
    });
  }
  return ids;
}

}  // namespace

Comparison::Comparison(const RunWithCalls& failing_run, const story::Violation& found,
                       const std::optional<RunWithCalls>& passing_run)
    : failing(failing_run.story, failing_run.calls),
      violation(found),
      named(ids_of_violation(failing, found)),
      subject(named) {
  if (passing_run) {
    alignment = align(failing, passing.emplace(passing_run->story, passing_run->calls));
  }
  // Of many faults, most only set the timing.
  if (std::ranges::count(failing.story.spans, "fault", &story::Span::family) <=
      static_cast<std::ptrdiff_t>(story::kFewFaults)) {
    struck = aimed_calls(failing, violation.at_us);
  }
  if (struck.empty()) {
    struck = disturbed_writes(failing, subject);
  }
  if (struck.empty() && is_whole_story()) {
    struck = last_call_of_client(failing, violation);
  }
  // A system that explains itself has named all ids that belong to the violation.
  if (is_whole_story()) {
    subject = with_related_ids(failing, subject.empty() ? ids_at(failing, struck) : subject);
  }
  if (passing) {
    passing_subject = alignment.in_passing_run(subject);
    if (is_whole_story()) {
      passing_subject = with_related_ids(*passing, passing_subject);
    }
  }
  constexpr std::size_t kShortestWord = 4;
  for (const std::string_view word : words_in(violation.what)) {
    std::string stem = stem_of(word);
    stem.resize(stem.size() - (stem.ends_with("ed") ? 2 : 0));
    if (stem.size() >= kShortestWord && stem.find_first_of("0123456789") == std::string::npos) {
      words.insert(std::move(stem));
    }
  }
}

bool Comparison::has_word_of(std::string_view text) const {
  return std::ranges::any_of(
      words_in(text), [this](std::string_view word) { return words.contains(stem_of(word)); });
}

}  // namespace run_diff
