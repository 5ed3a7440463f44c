#include "properties/engine/search/proving.h"

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/machine.h"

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
