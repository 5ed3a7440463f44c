#include "traces/search/proving.h"

#include "traces/terminal/interrupt.h"
#include "traces/terminal/machine.h"

namespace search {

bool Proving::stops(Proof& proof) const {
  if (!terminal::interrupted() && terminal::monotonic_us() < deadline_us) {
    return false;
  }
  proof.code = terminal::interrupted() ? input::kInterrupted : input::kInconclusive;
  proof.message = terminal::interrupted() ? "interrupted" : "the time is over (--time)";
  return true;
}

}  // namespace search
