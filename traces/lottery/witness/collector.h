// Watches one universe of the lottery and makes a Story of it. Use it once:
//   Collector collector(universe); universe.run(...); collector.finish(report, recipe)
//
// Messages are taken from the simulated network, as a packet sniffer would do it. So the services
// need not report them. The books are the rows that the oracle read from the ledger after each
// entry: what the ledger has, not what the rules demand. The rows of the bank are its own journal.
//
// Limits:
// - Without `reads_all_rows`, only those rows of the books are read that an entry may have changed
//   by the rules. Any other change shows at the next entry that concerns the row, and so does one
//   that the oracle could not read.
// - An old leader that does not know of the newer term is still shown as a leader, as in reality.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "properties/lottery/universe/universe.h"
#include "simnet/calls/log.h"
#include "traces/story/recorder.h"

namespace witness {

class Collector : public properties::Watcher {
 public:
  // Registers itself with the universe. REQUIRES: nothing else watches the universe, and the
  // collector outlives it.
  // `reads_all_rows`: while there are few. Such reads go to the simulated disk, and so may change
  // the run.
  explicit Collector(properties::Universe& universe, bool reads_all_rows = false);

  void on_event(simnet::Time at, const std::string& host, const env::EventRef& event) override;
  void on_fault(simnet::Time at, const faults::Fault& fault, bool strikes) override {
    recorder_.add_fault(at, fault, strikes);
  }
  void on_books(simnet::Time at, const properties::Evidence& evidence) override;

  story::Story finish(const properties::Report& report, story::Recipe recipe);

 private:
  void lead(story::Time_us at, story::HostIndex host, std::uint64_t term);
  void step_down(story::Time_us at, story::HostIndex host, std::uint64_t term);
  void end_leaders(story::Time_us at, story::HostIndex host);
  void add_purchases();
  void add_violations(const properties::Report& report);

  calls::Log calls_;
  story::Recorder recorder_;
  story::Story& story_;  // of the recorder
  const bool reads_all_rows_;
  std::set<std::string> hosts_;
  std::map<story::HostIndex, std::pair<std::uint64_t, std::size_t>> leading_;  // term and span
  std::map<std::string, std::size_t> accounts_;  // the last change of each
  std::map<std::string, std::size_t> draws_;
  std::map<std::string, std::size_t> purchases_;
  std::map<std::int64_t, std::size_t> bank_;  // by sequence number
};

}  // namespace witness
