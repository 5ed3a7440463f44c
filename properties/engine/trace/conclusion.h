// The one place where a verdict is decided. Every command takes its exit code from here, and every
// report and page its words, so they cannot disagree.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "properties/engine/trace/blind_spot.h"

namespace traces {

struct Conclusion {
  enum class Kind : std::uint8_t {
    pass,
    fail,
    inconclusive,
    error,  // no verdict
  };

  Kind kind = Kind::pass;
  int exit_code = 0;
  BlindSpots gaps = {};  // that keep it from passing; for an error, its causes
  BlindSpots accepted = {};
  BlindSpots not_covered = {};
  bool can_accept_gaps = false;  // the system has a file in which to write that

  bool is_decided() const { return kind == Kind::pass || kind == Kind::fail; }
  // "PASS", "FAIL", "INCONCLUSIVE" or "ERROR", with the reason if the exit code has one.
  std::string headline() const;
  // A sentence for each gap, and the line that accepts them.
  std::vector<std::string> reasons() const;
  // A sentence for each accepted gap and for each limit of coverage.
  std::vector<std::string> caveats() const;
};

// `code`: the input::ExitCode of the runs alone. `accepted`: null if the system cannot accept gaps.
Conclusion decide(int code, const BlindSpots& spots = {},
                  const std::optional<GapKinds>& accepted = {});

// The row "Verdict" of a summary and the rows below it, without control characters. `of_pass`
// replaces the headline of a pass.
std::string rows_of(const Conclusion& conclusion, std::string_view of_pass = {});

// docs/reference/file-formats.md documents its members.
faults::Json json_of(const Conclusion& conclusion);

}  // namespace traces
