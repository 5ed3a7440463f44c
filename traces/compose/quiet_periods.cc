#include "traces/compose/quiet_periods.h"

#include <algorithm>
#include <charconv>

#include "system/text/text.h"

namespace compose {

void QuietPeriods::connect(guests::Program& program) {
  const std::string script = "/run/drawproof/stop_faults";
  const std::string sink = "/run/drawproof/quiet";
  program.files[script] =
      "#!/bin/sh\ncase $1 in '' | *[!0-9.]*) echo \"usage: $0 SECONDS\" >&2; exit 2; esac\necho "
      "\"$1\" >" +
      sink + "\n";
  program.sinks[sink] = std::bind_front(&QuietPeriods::request, this);
  if (program.environment) {
    program.environment->push_back("ANTITHESIS_STOP_FAULTS=" + script);
  }
}

void QuietPeriods::request(simnet::Host& host, std::string_view text) {
  constexpr double kLongest_s = 86'400;
  double length_s = 0;
  const char* const begin = std::to_address(text.begin());
  std::from_chars(begin, begin + text.size(), length_s, std::chars_format::fixed);
  length_s = length_s > 0 ? std::min(length_s, kLongest_s) : 0;
  run_.tell(host, fmt::format("stops the faults for {} s", length_s));
  until_ = std::max(until_, run_.world().now() + std::chrono::duration_cast<simnet::Duration>(
                                                     std::chrono::duration<double>(length_s)));
  was_used_ = true;
  apply_soon();
}

void QuietPeriods::set_quiet(bool is_quiet) {
  is_quiet_ = is_quiet;
  was_used_ = true;
  apply_soon();
}

void QuietPeriods::apply_soon() {
  if (was_used_ && !run_.is_starting_up()) {
    run_.world().at(run_.world().now(),
                    [this] { run_.pause_faults_until(is_quiet_ ? simnet::Time::max() : until_); });
  }
}

}  // namespace compose
