#include "traces/trial/engine/run_progress.h"

#include "system/text/text.h"

namespace trial {

// A run ends when its programs do, so there is no share that is done.
void RunProgress::watch(Play& how) {
  how.on_announced = [this](const std::string& step) {
    line_.announce(0, 0, title_ + ": " + step);
  };
  how.on_second = [this](simnet::Time now) {
    line_.show(0, 0, fmt::format("{}: at {:.0f} s of virtual time", title_, traces::seconds(now)));
  };
}

}  // namespace trial
