#include "properties/linearizability/transactions/dependencies.h"

#include <algorithm>
#include <tuple>

#include "properties/linearizability/encoding.h"

namespace linearizability {
namespace {

std::pair<Symbol, Symbol> key_and_value(const Dependencies::Write& write) {
  return {write.key, write.value};
}

const Dependencies::Write* find_write(const std::vector<Dependencies::Write>& writes, Symbol key,
                                      Symbol value) {
  const auto found = std::ranges::lower_bound(writes, std::pair(key, value), {}, key_and_value);
  return found != writes.end() && found->key == key && found->value == value ? &*found : nullptr;
}

}  // namespace

Dependencies::Dependencies(const Transactions& all)
    : transactions(all), nodes(static_cast<TxnId>(all.all().size())) {
  for (TxnId id = 0; id < nodes; ++id) {
    happened_.push_back(all.all()[id].is_known());
    std::vector<Write>& list = all.all()[id].has_failed ? failed_writes_ : writes_;
    std::map<Symbol, std::size_t> latest;
    for (const Transactions::Step& step : all.steps_of(id)) {
      if (!step.writes) {
        continue;
      }
      Write write{step.key, step.value, id, true, {}};
      if (const auto [before, is_first] = latest.try_emplace(step.key, list.size()); !is_first) {
        list[before->second].is_last = false;
        write.previous = list[std::exchange(before->second, list.size())].value;
      }
      list.push_back(write);
    }
  }
  for (std::vector<Write>* const list : {&writes_, &failed_writes_}) {
    std::ranges::sort(*list, {}, [&](const Write& write) {
      return std::tuple(write.key, write.value, all.all()[write.by].invoked_line);
    });
  }
  refuse_equal_writes();
}

void Dependencies::refuse_equal_writes() const {
  const auto first = std::ranges::adjacent_find(writes_, {}, key_and_value);
  if (first != writes_.end()) {
    refuse(transactions.file, transactions.unpacked(std::next(first)->by), false, "value",
           transactions.workload == Transactions::Workload::list_append
               ? "a value that nobody appends to the same list a second time"
               : "a value that nobody writes to the same key a second time (or --model "
                 "multi-register)");
  }
}

std::span<const Dependencies::Write> Dependencies::writes_to(Symbol key) const {
  return std::ranges::equal_range(writes_, key, {}, &Write::key);
}

const Dependencies::Write* Dependencies::source_of(TxnId reader, Symbol key, Symbol value) {
  if (const Write* const write = find_write(writes_, key, value)) {
    happened_[write->by] = true;
    return write;
  }
  const bool is_list = transactions.workload == Transactions::Workload::list_append;
  if (const Write* const failed = find_write(failed_writes_, key, value)) {
    report("G1a", {reader},
           "It has " + transactions.text_of(value) + ", but the transaction of " +
               transactions.line_of(failed->by) + ", which " + (is_list ? "appended" : "wrote") +
               " it, failed.");
  } else {
    report("garbage-read", {reader},
           std::string("Nobody has ") + (is_list ? "appended " : "written ") +
               transactions.text_of(value) + " to " + transactions.text_of(key) + ".");
  }
  return nullptr;
}

void Dependencies::report(const char* name, std::vector<TxnId> in, std::string why) {
  if (std::ranges::count(anomalies, std::string_view(name), &Anomaly::name) == 0) {
    anomalies.push_back({name, std::move(in), std::move(why)});
  }
}

void Dependencies::report_intermediate(TxnId reader, const Write& write) {
  const bool is_list = transactions.workload == Transactions::Workload::list_append;
  report("G1b", {reader, write.by},
         "It sees the transaction of " + transactions.line_of(write.by) +
             " in the middle: " + transactions.text_of(write.value) + ", but not what that " +
             (is_list ? "appended" : "wrote") + " next.");
}

void Dependencies::report_lost_update(Symbol key, const std::vector<TxnId>& readers) {
  if (readers.size() > 1) {
    report("lost-update", {readers[0], readers[1]},
           "Both have read the same version of " + transactions.text_of(key) +
               " and then changed it, and both have committed.");
  }
}

void Dependencies::add(const Dependency& edge) {
  if (edge.from != edge.to) {
    edges.push_back(edge);
  }
}

// Two chains of helpers: each node of the first comes after the readers up to its place, and each
// of the second after those from there on.
void Dependencies::add_missed(const std::vector<TxnId>& readers,
                              const std::vector<const Write*>& writes) {
  const auto link = [&](std::size_t from, std::size_t to, const Write& write) {
    add({static_cast<TxnId>(from), static_cast<TxnId>(to), Dependency::Why::missed, false,
         write.key, write.value});
  };
  const std::size_t count = readers.size();
  if (count * writes.size() <= 4 * count + 2 * writes.size()) {
    for (const Write* const write : writes) {
      std::ranges::for_each(readers, [&](TxnId reader) { link(reader, write->by, *write); });
    }
    return;
  }
  const std::size_t up_to = std::exchange(nodes, static_cast<TxnId>(nodes + 2 * count));
  const std::size_t from = up_to + count;
  std::map<TxnId, std::size_t> places;
  for (std::size_t place = 0; place < count; ++place) {
    places[readers[place]] = place;
    link(readers[place], up_to + place, *writes.front());
    link(readers[place], from + place, *writes.front());
    if (place > 0) {
      link(up_to + place - 1, up_to + place, *writes.front());
      link(from + place, from + place - 1, *writes.front());
    }
  }
  for (const Write* const write : writes) {
    const std::size_t place = places.contains(write->by) ? places[write->by] : count;
    if (place > 0) {
      link(up_to + place - 1, write->by, *write);
    }
    if (place + 1 < count) {
      link(from + place + 1, write->by, *write);
    }
  }
}

}  // namespace linearizability
