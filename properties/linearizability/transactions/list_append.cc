// What the reads of lists say about the order of transactions.
#include <algorithm>

#include "properties/linearizability/transactions/dependencies.h"

namespace linearizability {
namespace {

class ListInference {
 public:
  explicit ListInference(Dependencies& found) : found_(found), all_(found.transactions) {}

  void run() {
    for (TxnId id = 0; id < all_.all().size(); ++id) {
      if (all_.all()[id].has_results) {
        add_reads(id);
      }
    }
    for (const auto& [key, reads] : reads_) {
      add_edges(key, reads);
    }
  }

 private:
  using Write = Dependencies::Write;
  using enum Dependency::Why;

  struct Read {
    TxnId by = 0;
    std::uint32_t of_others = 0;  // how many of the values; the rest are those of `by`
    std::span<const Symbol> values;
    bool is_updated = false;  // `by` appends next, for the first time
  };

  void add_reads(TxnId id) {
    std::map<Symbol, std::vector<Symbol>> own;
    for (const Transactions::Step& step : all_.steps_of(id)) {
      std::vector<Symbol>& appended = own[step.key];
      if (step.writes) {
        const auto reads = reads_.find(step.key);
        if (appended.empty() && reads != reads_.end() && reads->second.back().by == id) {
          reads->second.back().is_updated = true;
        }
        appended.push_back(step.value);
        continue;
      }
      const std::span<const Symbol> values = all_.values_of(step);
      if (values.size() < appended.size() ||
          !std::ranges::equal(values.last(appended.size()), appended)) {
        found_.report("internal", {id},
                      "It does not see its own appends to " + all_.text_of(step.key) + ".");
        continue;
      }
      const Read read{id, static_cast<std::uint32_t>(values.size() - appended.size()), values};
      if (is_possible(step.key, read)) {
        reads_[step.key].push_back(read);
      }
    }
  }

  // Reports what is wrong with the read by itself.
  bool is_possible(Symbol key, const Read& read) {
    const std::span<const Write> appends = found_.writes_to(key);
    seen_in_.resize(std::max(seen_in_.size(), appends.size()));
    ++reads_judged_;
    const auto mark = [&](Symbol value) -> std::size_t& {
      const auto append = std::ranges::lower_bound(appends, value, {}, &Write::value);
      return seen_in_[static_cast<std::size_t>(append - appends.begin())];
    };
    for (std::size_t i = 0; i < read.values.size(); ++i) {
      const Write* const append = found_.source_of(read.by, key, read.values[i]);
      if (append == nullptr) {
        return false;
      }
      const auto it_has = [&] { return "It has " + all_.text_of(append->value); };
      if (std::exchange(mark(append->value), reads_judged_) == reads_judged_) {
        found_.report("duplicate-elements", {read.by}, it_has() + " twice.");
      } else if (i < read.of_others && append->by == read.by) {
        found_.report("internal", {read.by}, it_has() + " before it appends it.");
      } else if (i + 1 == read.of_others && !append->is_last) {
        found_.report_intermediate(read.by, *append);
      } else if (append->previous && mark(*append->previous) != reads_judged_) {
        found_.report("incompatible-order", {read.by, append->by},
                      it_has() + " without " + all_.text_of(*append->previous) +
                          " before it, which the transaction of " + all_.line_of(append->by) +
                          " appended first.");
      } else {
        continue;
      }
      return false;
    }
    return true;
  }

  bool are_prefixes(Symbol key, const std::vector<Read>& reads, const Read& longest) {
    return std::ranges::all_of(reads, [&](const Read& read) {
      const auto [here, there] = std::ranges::mismatch(read.values, longest.values);
      if (here != read.values.end()) {
        found_.report("incompatible-order", {read.by, longest.by},
                      "In one read of " + all_.text_of(key) + " " + all_.text_of(*here) +
                          " stands where the other has " + all_.text_of(*there) + ".");
      }
      return here == read.values.end();
    });
  }

  void add_edges(Symbol key, const std::vector<Read>& reads) {
    const Read& longest =
        *std::ranges::max_element(reads, {}, [](const Read& read) { return read.values.size(); });
    if (!are_prefixes(key, reads, longest)) {
      return;
    }
    const std::span<const Symbol> order = longest.values;
    const auto writer = [&](std::size_t i) {
      return found_.source_of(longest.by, key, order[i])->by;
    };
    for (std::size_t i = 1; i < order.size(); ++i) {
      found_.add({writer(i - 1), writer(i), overwritten, false, key, order[i]});
    }
    std::vector<TxnId> of_all;                           // that have read the whole order
    std::map<std::size_t, std::vector<TxnId>> updaters;  // by the length that they have read
    for (const Read& read : reads) {
      const std::size_t size = read.values.size();
      if (read.of_others > 0) {
        found_.add(
            {writer(read.of_others - 1), read.by, seen, false, key, order[read.of_others - 1]});
      }
      if (size < order.size()) {
        found_.add({read.by, writer(size), missed, false, key, order[size]});
      } else if (of_all.empty() || of_all.back() != read.by) {
        of_all.push_back(read.by);
      }
      if (read.is_updated) {
        updaters[size].push_back(read.by);
      }
    }
    for (const auto& [size, readers] : updaters) {
      found_.report_lost_update(key, readers);
    }
    const std::vector<const Write*> later = unread(key, order);
    for (std::size_t i = 0; !order.empty() && i < later.size(); ++i) {
      found_.add(
          {writer(order.size() - 1), later[i]->by, overwritten, false, key, later[i]->value});
    }
    found_.add_missed(of_all, later);
  }

  std::vector<const Write*> unread(Symbol key, std::span<const Symbol> order) const {
    std::vector<Symbol> read(order.begin(), order.end());
    std::ranges::sort(read);
    std::vector<const Write*> appends;
    for (const Write& append : found_.writes_to(key)) {
      if (found_.has_happened(append.by) && !std::ranges::binary_search(read, append.value)) {
        appends.push_back(&append);
      }
    }
    return appends;
  }

  Dependencies& found_;
  const Transactions& all_;
  std::map<Symbol, std::vector<Read>> reads_;  // by key; those that are possible
  std::vector<std::size_t> seen_in_;           // by append of a key: the last read that has it
  std::size_t reads_judged_ = 0;
};

}  // namespace

void infer_from_lists(Dependencies& found) { ListInference(found).run(); }

}  // namespace linearizability
