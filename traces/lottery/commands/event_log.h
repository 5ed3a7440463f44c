// Prints a run while it happens: one line per event of the services and per fault, as text or as
// JSON. docs/reference/file-formats.md documents the members.
#pragma once

#include <optional>
#include <string>

#include "faults/input.h"
#include "properties/lottery/universe/watcher.h"
#include "system/lottery/rules/tracepoints.h"

namespace cli {

struct EventLogOptions {
  simnet::Time from;   // nothing before this moment is printed
  simnet::Time until;  // nothing after this moment is printed
  bool json = false;
  bool colour = false;
  std::string followed;  // only what concerns this host, region, purchase, user or key; empty: all
};

class EventLog : public properties::Watcher {
 public:
  explicit EventLog(EventLogOptions options) : options_(options) {}

  void on_event(simnet::Time at, const std::string& host, const env::EventRef& event) override;
  void on_fault(simnet::Time at, const faults::Fault& fault, bool strikes) override;
  // The changes of a purchase or account that is followed, which no event may name.
  void on_tracepoint(simnet::Time at, const std::string& host,
                     const probe::Tracepoint& point) override;

  // How many lines were printed.
  std::uint64_t lines() const { return lines_; }

 private:
  bool told(simnet::Time at) const { return at >= options_.from && at <= options_.until; }
  void line(simnet::Time at, const std::string& host, const std::string& name,
            const faults::Json& fields, const char* colour) const;

  const EventLogOptions options_;
  std::uint64_t lines_ = 0;
  std::string committed_;  // the entry that is being applied, if something is followed
  std::optional<lottery::CommandBegan> command_;
};

// Prints JSON as one line on standard output.
void print_line(const faults::Json& json);

}  // namespace cli
