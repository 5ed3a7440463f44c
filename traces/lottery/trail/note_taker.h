// Collects the story of a universe, and takes notes from its tracepoints and coverage probes.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "traces/lottery/trail/notes.h"
#include "traces/lottery/witness/collector.h"

namespace trail {

class NoteTaker final : public witness::Collector {
 public:
  // As for a Collector.
  NoteTaker(properties::Universe& universe, bool reads_all_rows);

  void on_tracepoint(simnet::Time at, const std::string& host,
                     const probe::Tracepoint& point) override;
  void on_probe(simnet::Time at, const std::string& host, std::string_view name) override;

  const Notes& notes() const { return notes_; }

 private:
  Notes notes_;
  std::optional<Notes::CommandPlace> command_;  // that the rules are carrying out
};

}  // namespace trail
