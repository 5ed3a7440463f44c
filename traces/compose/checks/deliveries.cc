#include "traces/compose/checks/deliveries.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "properties/engine/trace/trace.h"

namespace compose {
namespace {

bool is_client_error(const calls::Call& call) {
  constexpr int kStatusesOfClass = 100;
  return status_of(call) / kStatusesOfClass == 4;
}

bool has_errors(const faults::Json& body) {
  return body.contains("errors") && body.at("errors").is_array() && !body.at("errors").empty();
}

}  // namespace

std::size_t Deliveries::original_of(std::size_t copy) const {
  for (std::size_t i = copy; i-- > 0;) {
    if (calls_[i].caller == calls_[copy].caller && calls_[i].request == calls_[copy].request) {
      const auto known = all_.find(i);
      return known == all_.end() || known->second.original == calls::kNone ? i
                                                                           : known->second.original;
    }
  }
  return calls::kNone;
}

// A segment is acknowledged when it arrives, also if a fault then keeps it from the program.
bool Deliveries::has_ended(const calls::Call& call, Delivery& delivery) const {
  simnet::EndTable& ends = world_.network().ends();
  const simnet::TcpEnd* const caller = ends.find(call.connection);
  if (caller == nullptr || caller->failed()) {
    return true;
  }
  const simnet::TcpEnd* const callee = ends.find(caller->peer_id());
  // A fault has put an error in the place of the answer, which is still on its way or not sent yet.
  if (caller->ended() && callee != nullptr && !callee->all_acknowledged()) {
    return true;
  }
  const bool is_withheld = caller->held_bytes() > caller->available();
  const bool has_arrived =
      caller->available() > 0 || caller->ended() || callee == nullptr || callee->all_acknowledged();
  // One that closes right after the answer has read it, although the callee's FIN is under way.
  constexpr std::int64_t kRoundTrip_us = 20'000;
  const bool has_closed_on_it =
      !caller->is_open() &&
      traces::microseconds(world_.now()) - call.answer_transfer.sent_us < kRoundTrip_us;
  delivery.is_heard = call.answer && !is_withheld &&
                      (caller->is_open() ? has_arrived : has_closed_on_it || has_arrived);
  return delivery.is_heard || !caller->is_open();
}

void Deliveries::update() {
  for (; next_call_ < calls_.size(); ++next_call_) {
    const calls::Call& call = calls_[next_call_];
    if (call.protocol == calls::Protocol::http) {
      all_[next_call_].original =
          nemesis_.has_made(call.connection) ? original_of(next_call_) : calls::kNone;
      open_.push_back(next_call_);
    }
  }
  std::erase_if(open_, [this](std::size_t index) {
    Delivery& delivery = all_[index];
    if (!has_ended(calls_[index], delivery)) {
      return false;
    }
    delivery.ended_us = traces::microseconds(world_.now());
    return true;
  });
}

std::string target_of(const calls::Call& call) {
  const std::string& text = call.request.text;
  const std::size_t begin = text.find(' ') + 1;
  return text.substr(begin, text.find(' ', begin) - begin);
}

int status_of(const calls::Call& call) {
  int status = 0;
  if (call.answer) {
    const std::string& text = call.answer->status;
    std::from_chars(text.data(), std::to_address(text.end()), status);
  }
  return status;
}

bool asks_to_try_again(int status) {
  constexpr int kFirstServerError = 500;
  constexpr std::array kTryAgain{408, 423, 425, 429};
  return status >= kFirstServerError || std::ranges::count(kTryAgain, status) > 0;
}

bool has_failed(const calls::Call& call, const Delivery& delivery) {
  return !delivery.is_heard || asks_to_try_again(status_of(call)) ||
         (!is_client_error(call) && has_errors(object_in_answer(call)));
}

bool is_refused(const calls::Call& call) {
  const faults::Json body = object_in_answer(call);
  const auto member = [&](const char* name) { return body.value(name, faults::Json()); };
  return is_client_error(call) || member("ok") == false || member("success") == false ||
         (!member("error").empty() && member("error") != false);
}

faults::Json object_in_answer(const calls::Call& call) {
  faults::Json body = faults::Json::parse(call.answer ? call.answer->body : "", nullptr, false);
  return body.is_object() ? std::move(body) : faults::Json::object();
}

}  // namespace compose
