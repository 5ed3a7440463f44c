#include "properties/linearizability/set_check.h"

#include <algorithm>
#include <utility>

#include "properties/linearizability/encoding.h"

namespace linearizability {
namespace {

class SetCheck {
 public:
  SetCheck(const Value& initial, const Operations& operations, const std::string& file)
      : operations_(operations), has_initial_(!initial.items.empty()) {
    for (const Value& value : initial.items) {
      elements_[value].is_initial = true;
    }
    for (const Operation& operation : operations) {
      if (operation.f == "add") {
        check_echo(file, operation);
        Element& element = elements_[operation.argument];
        element.first_begun = element.first_begun == nullptr ? &operation : element.first_begun;
        if (operation.returned < (element.first_done ? element.first_done->returned : kNever)) {
          element.first_done = &operation;
        }
      } else if (operation.f != "read") {
        refuse(file, operation, false, "f", "add or read");
      } else if (!operation.result.is(Value::Kind::list) &&
                 !operation.result.is(Value::Kind::nil)) {
        refuse(file, operation, true, "value", "a set or a list");
      } else if (operation.known()) {
        reads_.push_back(&operation);
      }
    }
    std::ranges::stable_sort(reads_, {}, size_of);
  }

  std::optional<Witness> witness() {
    std::optional<Witness> found = wrong_element();
    found = found ? found : lost();
    return found ? found : out_of_order();
  }

 private:
  struct Element {
    bool is_initial = false;
    const Operation* first_begun = nullptr;  // of its adds
    const Operation* first_done = nullptr;
    const Operation* first_read = nullptr;  // of those that have it, by their sizes
    const Operation* last_read = nullptr;
    std::size_t seen_at = kNever;  // the first return of a read that has it
    const Operation* seen_by = nullptr;
  };

  static std::size_t size_of(const Operation* read) { return read->result.items.size(); }

  std::optional<Witness> wrong_element() {
    for (const Operation* const read : reads_) {
      for (const Value& value : read->result.items) {
        Element& element = elements_[value];
        const bool is_added = element.is_initial || (element.first_begun != nullptr &&
                                                     element.first_begun->invoked < read->returned);
        if (!is_added || std::exchange(element.last_read, read) == read) {
          return shown(read, {},
                       "It has " + to_short_string(value) +
                           (is_added ? " twice." : ", which nobody had added by then."));
        }
        element.first_read = element.first_read == nullptr ? read : element.first_read;
        if (read->returned < element.seen_at) {
          element.seen_at = read->returned;
          element.seen_by = read;
        }
      }
    }
    return std::nullopt;
  }

  // The operation by whose return the element was in the set. Null: there is none.
  static const Operation* proof_of(const Element& element) {
    return element.first_done != nullptr && element.first_done->returned < element.seen_at
               ? element.first_done
               : element.seen_by;
  }

  // Of the reads that lack something which was there when they began, the one that began last.
  std::optional<Witness> lost() const {
    const auto since = [](const Element& element) {
      return element.is_initial ? 0 : proof_of(element) ? proof_of(element)->returned : kNever;
    };
    std::vector<std::size_t> times;
    for (const auto& [value, element] : elements_) {
      times.push_back(since(element));
    }
    std::ranges::sort(times);
    const Operation* last = nullptr;
    for (const Operation* const read : reads_) {
      const auto has = std::ranges::count_if(read->result.items, [&](const Value& value) {
        return since(elements_.at(value)) <= read->invoked;
      });
      if (has < std::ranges::upper_bound(times, read->invoked) - times.begin() &&
          (last == nullptr || read->invoked > last->invoked)) {
        last = read;
      }
    }
    if (last == nullptr) {
      return std::nullopt;
    }
    constexpr std::size_t kNamed = 20;
    std::vector<Value> seen = last->result.items;
    std::ranges::sort(seen);
    std::vector<const Operation*> proofs;
    std::string names;
    std::size_t count = 0;
    for (const auto& [value, element] : elements_) {
      if (since(element) <= last->invoked && !std::ranges::binary_search(seen, value) &&
          ++count <= kNamed) {
        names += (count == 1 ? "" : ", ") + to_short_string(value);
        proofs.push_back(proof_of(element));
      }
    }
    return shown(last, proofs,
                 "Lost: " + names +
                     (count > kNamed ? " and " + std::to_string(count - kNamed) + " more" : "") +
                     ". The read lacks what was in the set before it began.");
  }

  // REQUIRES: nothing is lost.
  std::optional<Witness> out_of_order() const {
    for (std::size_t i = 1; i < reads_.size(); ++i) {
      std::vector<Value> larger = reads_[i]->result.items;
      std::ranges::sort(larger);
      for (const Value& value : reads_[i - 1]->result.items) {
        if (!std::ranges::binary_search(larger, value)) {
          return shown(reads_[i], {reads_[i - 1]},
                       "Each read has something that the other lacks, such as " +
                           to_short_string(value) + ".");
        }
      }
    }
    // By the size of the smallest read that has them: the add that began last, and the element that
    // was there first. A read that has an element also has all that were there before its add.
    std::map<std::size_t, std::pair<const Operation*, const Element*>> groups;
    for (const auto& [value, element] : elements_) {
      auto& [latest, first] = groups[element.first_read ? size_of(element.first_read) : kNever];
      if (!element.is_initial &&
          (latest == nullptr || element.first_begun->invoked > latest->invoked)) {
        latest = element.first_begun;
      }
      if (proof_of(element) &&
          (first == nullptr || proof_of(element)->returned < proof_of(*first)->returned)) {
        first = &element;
      }
    }
    const Operation* latest = nullptr;
    for (const auto& [size, group] : groups) {
      const auto [add, first] = group;
      if (latest != nullptr && first != nullptr && proof_of(*first)->returned < latest->invoked) {
        return shown(elements_.at(latest->argument).first_read, {proof_of(*first), latest},
                     "It has " + to_short_string(latest->argument) +
                         ", but lacks what was in the set before that was added.");
      }
      latest =
          add != nullptr && (latest == nullptr || add->invoked > latest->invoked) ? add : latest;
    }
    return std::nullopt;
  }

  Witness shown(const Operation* read, std::vector<const Operation*> others,
                std::string why) const {
    std::erase(others, nullptr);
    others.push_back(read);
    std::ranges::sort(others, {}, &Operation::invoked);
    others.erase(std::unique(others.begin(), others.end()), others.end());
    Witness witness;
    witness.key = read->key;
    witness.start = has_initial_ ? "the set has the elements of --initial" : "the set is empty";
    witness.why = std::move(why);
    for (const Operation* const operation : others) {
      witness.failed = operation == read ? witness.operations.size() : witness.failed;
      witness.operations.push_back({*operation, call_text(*operation)});
    }
    const auto end = std::ranges::lower_bound(operations_, read->returned, {}, &Operation::invoked);
    witness.prefix = std::max(static_cast<std::size_t>(end - operations_.begin()), others.size());
    return witness;
  }

  const Operations& operations_;
  const bool has_initial_;
  std::map<Value, Element> elements_;
  std::vector<const Operation*> reads_;  // the smallest first
};

}  // namespace

std::optional<Witness> check_set(const Value& initial, const Operations& operations,
                                 const std::string& file) {
  return SetCheck(initial, operations, file).witness();
}

}  // namespace linearizability
