#include "traces/explain/alignment.h"

#include <algorithm>
#include <array>
#include <list>

namespace run_diff {
namespace {

using story::kNobody;
using Change = Alignment::Change;
using IdList = std::vector<std::string>;

// A text, split into its ids and the rest.
struct Pattern {
  std::string shape;
  IdList ids;
};

// Some programs write the members of an object in a random order.
Pattern pattern_of(std::string text, std::vector<story::NamedValue> values) {
  std::ranges::stable_sort(values, {}, &story::NamedValue::first);
  for (const auto& [name, value] : values) {
    text.append(" ").append(value);
  }
  Pattern pattern;
  pattern.shape = masked(text, [&](const std::string& id) {
    pattern.ids.push_back(id);
    return false;
  });
  return pattern;
}

Pattern answer_pattern(const story::CallRow& call) {
  return pattern_of(call.answer,
                    call.is_http() ? call.answer_values : std::vector<story::NamedValue>());
}

// Such as "ann7" and "ann@example.com". Random ids are longer, and after a fault the same one may
// be drawn for something else.
bool is_chosen_name(const std::string& id) {
  constexpr std::size_t kLongestName = 12;
  const std::string kind = kind_of_id(id);
  return kind == "@" || id.find(' ') != std::string::npos ||
         (id.size() <= kLongestName && !kind.starts_with('#'));
}

struct AlignedSide {
  explicit AlignedSide(const Run& own) : run(own), is_settled(own.calls.size()) {
    for (std::size_t i = 0; i < run.calls.size(); ++i) {
      Pattern& request =
          requests.emplace_back(pattern_of(run.calls[i].request, run.calls[i].request_values));
      request.shape = site_key(run, i) + request.shape;
    }
  }

  bool is_in_request(std::size_t call) const {
    return run.group_of(call) != call && run.is_request(run.group_of(call));
  }

  const Run& run;
  std::vector<Pattern> requests;
  std::vector<bool> is_settled;
};

class Aligner {
 public:
  Aligner(const Run& failing, const Run& passing) : failing_(failing), passing_(passing) {
    result_.changes.assign(failing.calls.size(), Change::added);
    result_.partners.assign(failing.calls.size(), kNobody);
    add_answers_to_polls();
    for (std::size_t i = 0; i < passing.calls.size(); ++i) {
      by_shape_[passing_.requests[i].shape].push_back(i);
      by_site_[site_key(passing, i)].push_back(i);
    }
  }

  // In their order, so that of a call and its retry the retry is left over.
  Alignment align() {
    for (std::size_t i = 0; i < failing_.requests.size(); ++i) {
      pair_with_equal(i);
    }
    settle_polls();
    for (std::size_t i = 0; i < failing_.requests.size(); ++i) {
      if (!failing_.is_settled[i]) {
        pair_with_similar(i);
      }
    }
    for (std::size_t i = 0; i < passing_.requests.size(); ++i) {
      if (!passing_.is_settled[i]) {
        result_.missing.push_back(i);
      }
    }
    return std::move(result_);
  }

 private:
  using Counts = std::map<std::string, std::array<std::size_t, 2>>;

  // Of the calls without ids that no request has led to.
  Counts count_plain_shapes() const {
    Counts counts;
    for (const AlignedSide* const side : {&failing_, &passing_}) {
      for (std::size_t i = 0; i < side->requests.size(); ++i) {
        if (!side->is_in_request(i) && !side->run.is_request(i)) {
          ++counts[side->requests[i].shape].at(side == &failing_ ? 0 : 1);
        }
      }
    }
    return counts;
  }

  // The calls of a poll differ only in their answers.
  void add_answers_to_polls() {
    constexpr std::size_t kCallsOfPoll = 5;
    Counts counts = count_plain_shapes();
    for (AlignedSide* const side : {&failing_, &passing_}) {
      for (std::size_t i = 0; i < side->requests.size(); ++i) {
        Pattern& request = side->requests[i];
        if (request.ids.empty() && std::ranges::min(counts[request.shape]) >= kCallsOfPoll) {
          const Pattern answer = answer_pattern(side->run.calls[i]);
          request = {.shape = request.shape + answer.shape, .ids = answer.ids};
        }
      }
    }
  }

  // One run may be longer, and poll more often without any news.
  void settle_polls() {
    constexpr std::size_t kUsual = 3;
    Counts counts = count_plain_shapes();
    for (AlignedSide* const side : {&failing_, &passing_}) {
      for (std::size_t i = 0; i < side->requests.size(); ++i) {
        if (!side->is_settled[i] && side->requests[i].ids.empty() &&
            std::ranges::min(counts[side->requests[i].shape]) >= kUsual) {
          side->is_settled[i] = true;
          if (side == &failing_) {
            result_.changes[i] = Change::none;
          }
        }
      }
    }
  }

  // Null: it is not known yet.
  const std::string* counterpart_of(const std::string& id) const {
    const auto known = result_.same_ids.find(id);
    return known != result_.same_ids.end() ? &known->second : is_chosen_name(id) ? &id : nullptr;
  }

  // How many ids are known to be the same. Null: one is known to be another.
  std::optional<std::size_t> agreement(const IdList& own, const IdList& other) const {
    std::size_t known = 0;
    for (std::size_t i = 0; i < std::min(own.size(), other.size()); ++i) {
      const std::string* const same = counterpart_of(own[i]);
      if (same != nullptr ? *same != other[i] : taken_ids_.contains(other[i])) {
        return std::nullopt;
      }
      known += same != nullptr && failing_.run.ids.is_rare(own[i]) ? 1 : 0;
    }
    return known;
  }

  void learn(const Pattern& own, const Pattern& other) {
    for (std::size_t i = 0;
         own.shape == other.shape && i < std::min(own.ids.size(), other.ids.size()); ++i) {
      if (counterpart_of(own.ids[i]) == nullptr && taken_ids_.insert(other.ids[i]).second) {
        result_.same_ids.emplace(own.ids[i], other.ids[i]);
      }
    }
  }

  void pair(std::size_t own, std::size_t other) {
    failing_.is_settled[own] = passing_.is_settled[other] = true;
    result_.partners[own] = other;
    const Pattern answer = answer_pattern(failing_.run.calls[own]);
    const Pattern other_answer = answer_pattern(passing_.run.calls[other]);
    result_.changes[own] = answer.shape != other_answer.shape ? Change::answer
                           : failing_.requests[own].shape != passing_.requests[other].shape
                               ? Change::request
                               : Change::none;
    learn(failing_.requests[own], passing_.requests[other]);
    if (!failing_.run.ids.is_list(own)) {
      learn(answer, other_answer);
    }
  }

  bool is_for_same_request(std::size_t own, std::size_t other) const {
    return failing_.is_in_request(own) &&
           result_.partners[failing_.run.group_of(own)] == passing_.run.group_of(other);
  }

  // A call for a request needs a reason to be the partner of another: their requests, or an id.
  void pair_with_equal(std::size_t own) {
    std::list<std::size_t>& candidates = by_shape_[failing_.requests[own].shape];
    auto best = candidates.end();
    for (auto other = candidates.begin(); other != candidates.end(); ++other) {
      const std::optional<std::size_t> known =
          agreement(failing_.requests[own].ids, passing_.requests[*other].ids);
      if (known && (!failing_.is_in_request(own) || is_for_same_request(own, *other))) {
        best = other;
        break;
      }
      best = known > 0U && best == candidates.end() ? other : best;
    }
    if (best != candidates.end()) {
      pair(own, *best);
      candidates.erase(best);
    }
  }

  // For the same step of one request or order, with other values.
  void pair_with_similar(std::size_t own) {
    Ids ids;
    for (const std::string& id : failing_.run.ids.in_request(own)) {
      if (const std::string* const same = counterpart_of(id);
          same != nullptr && failing_.run.ids.is_rare(id)) {
        ids.insert(*same);
      }
    }
    const std::list<std::size_t>& candidates = by_site_[site_key(failing_.run, own)];
    const auto other = std::ranges::find_if(candidates, [&](std::size_t it) {
      // Events of several kinds share a route.
      const bool is_alike = failing_.is_in_request(own) || !failing_.run.calls[own].is_http();
      return !passing_.is_settled[it] && is_alike &&
             (is_for_same_request(own, it) ||
              have_one_in_common(ids, passing_.run.ids.in_request(it)));
    });
    if (other != candidates.end()) {
      pair(own, *other);
    }
  }

  AlignedSide failing_;
  AlignedSide passing_;
  // Calls of the passing run.
  std::map<std::string, std::list<std::size_t>> by_shape_;
  std::map<std::string, std::list<std::size_t>> by_site_;
  Ids taken_ids_;  // the values of Alignment::same_ids
  Alignment result_;
};

}  // namespace

Ids Alignment::in_passing_run(const Ids& ids) const {
  Ids found;
  for (const std::string& id : ids) {
    if (const auto same = same_ids.find(id); same != same_ids.end()) {
      found.insert(same->second);
    } else if (is_chosen_name(id)) {
      found.insert(id);
    }
  }
  return found;
}

Alignment align(const Run& failing, const Run& passing) {
  return Aligner(failing, passing).align();
}

std::string answer_key(const story::CallRow& call) { return answer_pattern(call).shape; }

std::string site_key(const Run& run, std::size_t call) {
  const story::CallRow& it = run.calls[call];
  return run.service(it.caller) + "\n" + run.service(it.callee) + "\n" + it.operation + "\n";
}

}  // namespace run_diff
