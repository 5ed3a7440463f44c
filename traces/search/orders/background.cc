#include "traces/search/orders/background.h"

#include <algorithm>

namespace orders {

void Background::add(std::size_t call, bool have_requests_begun) {
  if (!have_requests_begun) {
    routine_.insert(calls_[call].request.operation);
  } else if (!has_ended_) {
    during_requests_.push_back(call);
  }
}

std::vector<std::size_t> Background::contested_writes(const std::vector<SeenRequest>& requests,
                                                      calls::Footprints& footprints) const {
  std::vector<std::size_t> writes;
  std::ranges::copy_if(during_requests_, std::back_inserter(writes), [&](std::size_t index) {
    const calls::Call& call = calls_[index];
    const bool is_idle = call.answer && (call.answer->has_failed || call.answer->changed_rows == 0);
    return !call.request.writes.empty() && !is_idle;
  });
  const auto is_contested = [&](std::size_t index) {
    calls::Footprint own = footprints.of(index);
    for (calls::Touch& touch : own) {  // as with its commit
      touch.mode = touch.mode == calls::Mode::read ? touch.mode : calls::Mode::write;
    }
    const auto meets_request = [&](const SeenRequest& it) {
      return conflict(own, it.footprint, calls::Grain::rows);
    };
    const auto meets_other_job = [&](std::size_t other) {
      return calls_[other].connection != calls_[index].connection &&
             conflict(own, footprints.of(other), calls::Grain::rows);
    };
    return std::ranges::any_of(requests, meets_request) ||
           (!routine_.contains(calls_[index].request.operation) &&
            std::ranges::any_of(during_requests_, meets_other_job));
  };
  std::vector<std::size_t> contested;
  std::ranges::copy_if(writes, std::back_inserter(contested), is_contested);
  return contested;
}

}  // namespace orders
