// What the reads of registers say about the order of transactions.
#include <algorithm>
#include <array>

#include "properties/linearizability/transactions/dependencies.h"

namespace linearizability {
namespace {

class RegisterInference {
 public:
  explicit RegisterInference(Dependencies& found) : found_(found), all_(found.transactions) {}

  void run() {
    for (TxnId id = 0; id < all_.all().size(); ++id) {
      if (all_.all()[id].has_results) {
        add_reads(id);
      }
    }
    for (auto& [key, reads] : reads_) {
      add_edges(key, reads);
    }
  }

 private:
  using Write = Dependencies::Write;
  using enum Dependency::Why;

  struct Read {
    const Write* of = nullptr;  // null: nil
    TxnId by = 0;
    const Write* then = nullptr;  // the last write of `by` to this key
  };

  // A value of a key, with the times of its writer and readers.
  struct Version {
    const Write* write = nullptr;
    std::vector<TxnId> readers;
    std::uint32_t first_end = 0;   // by then it had been written
    std::uint32_t last_begin = 0;  // until then it had not been replaced
  };

  void add_reads(TxnId id) {
    std::map<Symbol, Symbol> own;
    for (const Transactions::Step& step : all_.steps_of(id)) {
      const std::span<const Symbol> value = all_.values_of(step);
      if (step.writes) {
        own[step.key] = step.value;
      } else if (!own.contains(step.key)) {
        add_read(id, step.key, value);
      } else if (value.empty() || value.front() != own[step.key]) {
        found_.report("internal", {id},
                      "It does not see its own write to " + all_.text_of(step.key) + ".");
      }
    }
    for (const auto& [key, value] : own) {
      std::vector<Read>& reads = reads_[key];
      if (!reads.empty() && reads.back().by == id) {
        reads.back().then = found_.source_of(id, key, value);
      }
    }
  }

  void add_read(TxnId id, Symbol key, std::span<const Symbol> value) {
    const Write* const write = value.empty() ? nullptr : found_.source_of(id, key, value.front());
    if (write != nullptr && write->by == id) {
      found_.report("internal", {id},
                    "It has " + all_.text_of(write->value) + " before it writes it.");
    } else if (write != nullptr && !write->is_last) {
      found_.report_intermediate(id, *write);
    } else if (write != nullptr || value.empty()) {
      reads_[key].push_back({write, id});
    }
  }

  void add_edges(Symbol key, std::vector<Read>& reads) {
    std::vector<const Write*> writes;
    for (const Write& write : found_.writes_to(key)) {
      if (write.is_last && found_.has_happened(write.by)) {
        writes.push_back(&write);
      }
    }
    const auto value_read = [](const Read& read) {
      return read.of == nullptr ? -1 : std::int64_t{read.of->value};
    };
    std::ranges::stable_sort(reads, {}, value_read);
    found_.add_missed(readers_of(key, std::ranges::equal_range(reads, -1, {}, value_read)), writes);
    std::vector<Version> versions;
    for (const Write* const write : writes) {
      const std::span<const Read> own =
          std::ranges::equal_range(reads, std::int64_t{write->value}, {}, value_read);
      const Transactions::Transaction& writer = all_.all()[write->by];
      Version& version = versions.emplace_back(
          Version{write, readers_of(key, own), writer.returned, writer.invoked});
      std::vector<const Write*> next;
      for (const Read& read : own) {
        found_.add({write->by, read.by, seen, false, key, write->value});
        version.first_end = std::min(version.first_end, all_.all()[read.by].returned);
        version.last_begin = std::max(version.last_begin, all_.all()[read.by].invoked);
        if (read.then != nullptr) {
          next.push_back(read.then);
        }
      }
      found_.add_missed(version.readers, next);
    }
    order_by_time(versions);
  }

  // `reads`: of one version.
  std::vector<TxnId> readers_of(Symbol key, std::span<const Read> reads) {
    std::vector<TxnId> readers;
    std::vector<TxnId> updaters;
    for (const Read& read : reads) {
      if (readers.empty() || readers.back() != read.by) {
        readers.push_back(read.by);
      }
      if (read.then != nullptr) {
        updaters.push_back(read.by);
      }
    }
    found_.report_lost_update(key, updaters);
    return readers;
  }

  // A version is older than each that was still current after it had been written. All such pairs
  // would be too many. So it takes the nearest ones, and for each version one that is both older
  // and newer, which decides a single register (Gibbons and Korach, "Testing Shared Memories").
  void order_by_time(std::vector<Version>& versions) {
    constexpr std::ptrdiff_t kNearest = 3;
    std::ranges::stable_sort(versions, {}, &Version::last_begin);
    // By place: the two of those from there on that were written first.
    std::vector<std::array<const Version*, 2>> oldest(versions.size() + 1);
    for (std::size_t i = versions.size(); i-- > 0;) {
      oldest[i] = oldest[i + 1];
      const Version* candidate = &versions[i];
      for (const Version*& kept : oldest[i]) {
        if (candidate != nullptr && (kept == nullptr || candidate->first_end < kept->first_end)) {
          std::swap(kept, candidate);
        }
      }
    }
    for (const Version& version : versions) {
      const auto newer =
          std::ranges::upper_bound(versions, version.first_end, {}, &Version::last_begin);
      std::for_each_n(newer, std::min(kNearest, versions.end() - newer),
                      [&](const Version& other) { add_order(version, other); });
      const auto& two = oldest[static_cast<std::size_t>(newer - versions.begin())];
      const Version* const rival = two[0] == &version ? two[1] : two[0];
      if (rival != nullptr) {
        add_order(version, *rival);
      }
      if (rival != nullptr && rival->first_end < version.last_begin) {
        found_.add(ordered(rival->write->by, version, overwritten));
      }
    }
  }

  static Dependency ordered(TxnId from, const Version& newer, Dependency::Why why) {
    return {from, newer.write->by, why, true, newer.write->key, newer.write->value};
  }

  // Writers that do not overlap have the edge of real time.
  void add_order(const Version& older, const Version& newer) {
    if (&older == &newer) {
      return;
    }
    if (all_.all()[older.write->by].returned > all_.all()[newer.write->by].invoked) {
      found_.add(ordered(older.write->by, newer, overwritten));
    }
    for (const TxnId reader : older.readers) {
      found_.add(ordered(reader, newer, missed));
    }
  }

  Dependencies& found_;
  const Transactions& all_;
  std::map<Symbol, std::vector<Read>> reads_;  // by key; those that are possible
};

}  // namespace

void infer_from_registers(Dependencies& found) { RegisterInference(found).run(); }

}  // namespace linearizability
