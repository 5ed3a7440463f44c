// Which transactions must come before which others, and why; and the reads that are wrong in any
// order.
#pragma once

#include <optional>

#include "properties/linearizability/transactions/transactions.h"

namespace linearizability {

// `from` must come before `to`. Either may be a helper: a node that only joins edges, so that n
// readers and m writers need n + m of them.
struct Dependency {
  enum class Why : std::uint8_t {
    overwritten,  // ww: `to` wrote `value` after what `from` had written
    seen,         // wr: `to` has read the `value` of `from`
    missed,       // rw: `from` has read the key before `to` wrote `value`
    earlier,      // `from` had ended before `to` began
  };
  TxnId from = 0;
  TxnId to = 0;
  Why why = Why::earlier;
  bool needs_time = false;  // it holds only if the order respects real time
  Symbol key = 0;
  Symbol value = 0;
};

// One example of a kind.
struct Anomaly {
  std::string name;  // as Elle has it
  std::vector<TxnId> in;
  std::string why;
};

// What the reads of both workloads have in common.
class Dependencies {
 public:
  struct Write {
    Symbol key = 0;
    Symbol value = 0;
    TxnId by = 0;
    bool is_last = true;             // of its transaction to this key
    std::optional<Symbol> previous;  // what that transaction wrote there just before
  };

  // Errors: InputError if two transactions that may have committed write one value to one key.
  explicit Dependencies(const Transactions& transactions);

  // Those that have not failed, by their values.
  std::span<const Write> writes_to(Symbol key) const;
  // The write of a value that `reader` has seen. Null: there is none, which it reports.
  const Write* source_of(TxnId reader, Symbol key, Symbol value);
  // Whether it has committed, or somebody has seen one of its writes.
  bool has_happened(TxnId id) const { return happened_[id]; }

  void report(const char* name, std::vector<TxnId> in, std::string why);
  void report_intermediate(TxnId reader, const Write& write);
  // `readers`: have all read one version of the key, and then written it.
  void report_lost_update(Symbol key, const std::vector<TxnId>& readers);

  void add(const Dependency& edge);
  // Each reader has missed each write but its own. REQUIRES: no reader twice.
  void add_missed(const std::vector<TxnId>& readers, const std::vector<const Write*>& writes);

  const Transactions& transactions;
  std::vector<Dependency> edges;
  TxnId nodes = 0;  // the transactions, then the helpers
  std::vector<Anomaly> anomalies;

 private:
  void refuse_equal_writes() const;

  std::vector<Write> writes_;  // both by key and value
  std::vector<Write> failed_writes_;
  std::vector<bool> happened_;
};

// Each value is appended to its list once, so the longest read of a list gives the order of its
// appends. Of values that nobody has read, only the reads that lack them say when they came.
void infer_from_lists(Dependencies& found);

// A read names the write that it has seen, but not the earlier ones. One value is known to be older
// than another if it is nil, if the writer of the other has read it, or by real time.
void infer_from_registers(Dependencies& found);

}  // namespace linearizability
