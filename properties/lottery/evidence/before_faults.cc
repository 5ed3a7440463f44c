#include "properties/lottery/evidence/before_faults.h"

namespace properties {

std::string in_ms(simnet::Duration time) {
  return std::to_string(time / std::chrono::milliseconds(1)) + " ms";
}

void BeforeFaults::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  is_over_ = is_over_ || evidence.is_audit() || !evidence.outside->is_untouched() ||
             evidence.outside->setup().is_slow;
  if (is_over_) {
    return;
  }
  while (!deadlines_.empty() && deadlines_.begin()->first < at) {
    const std::string duty = deadlines_.begin()->second;
    const Duty& late = duties_.at(duty);
    violated(at, "it takes more than " + in_ms(late.within) + " to " + late.name +
                     ", although no fault has struck");
    done(duty);
  }
  judge(at, event, evidence);
}

void BeforeFaults::owe(const Sentence& duty, simnet::Time at, simnet::Duration within) {
  if (duties_.try_emplace(duty.text, Duty{at + within, within, duty}).second) {
    deadlines_.emplace(at + within, duty.text);
  }
}

void BeforeFaults::done(const std::string& duty) {
  if (const auto open = duties_.find(duty); open != duties_.end()) {
    checked();
    deadlines_.erase({open->second.until, duty});
    duties_.erase(open);
  }
}

}  // namespace properties
