#include "properties/engine/search/orders/split_calls.h"

#include <utility>

#include "system/probe/invariant.h"

namespace orders {

SplitCalls::~SplitCalls() {
  if (is_filtering_) {
    server_->set_filter(nullptr);
  }
}

const calls::SplitStep* SplitCalls::next() const {
  return next_step_ < steps_.size() ? &steps_[next_step_] : nullptr;
}

// A server carries out what it has read even if the client leaves, so it must not hear of that.
void SplitCalls::release(Answered answered) {
  invariant(!answered_ && next() != nullptr, "the steps of a call are taken one at a time");
  if (!has_begun()) {
    is_filtering_ = true;
    server_->set_filter(this);
    server_->hold_close();
  }
  answered_ = std::move(answered);
  answer_ = {};
  released_ = next_step_++;
  next_piece_ = 0;
  advance_soon();
}

void SplitCalls::on_arrived(std::string_view bytes) {
  splitter_->from_client(bytes);
  advance_soon();
}

void SplitCalls::on_written(std::string_view bytes) {
  splitter_->from_server(bytes);
  advance_soon();
}

void SplitCalls::advance_soon() {
  if (!std::exchange(will_advance_, true)) {
    world_.at(world_.now(), [self = shared_from_this()] { self->advance(); });
  }
}

// False: the step is over.
bool SplitCalls::begin_next_piece() {
  const calls::SplitStep& step = steps_[next_step_ - 1];
  const bool was_main = &step == &steps_[released_] && next_piece_ == step.main_piece + 1;
  if (next_piece_ > 0 && !answer_.has_failed && (was_main || splitter_->answer().has_failed)) {
    answer_ = splitter_->answer();
  }
  if (next_piece_ == step.pieces.size()) {
    if (!splitter_->is_skipping()) {
      return false;
    }
    ++next_step_;
    next_piece_ = 0;
  }
  splitter_->begin(steps_.at(next_step_ - 1).pieces[next_piece_++]);
  return true;
}

void SplitCalls::advance() {
  will_advance_ = false;
  if (!answered_) {
    return;
  }
  while (!splitter_->is_busy() && begin_next_piece()) {
  }
  const bool is_answered = !splitter_->is_busy();
  if (is_answered && next() == nullptr) {
    splitter_->end();
  }
  server_->pass_to_program(splitter_->take_for_server());
  server_->pass_to_peer(splitter_->take_for_client());
  if (is_answered && next() == nullptr) {
    leave_connection();
  }
  if (is_answered) {
    std::exchange(answered_, {})(steps_[released_], calls::Answer(answer_));
  }
}

void SplitCalls::leave_connection() {
  is_filtering_ = false;
  server_->set_filter(nullptr);
  server_->release_close();
}

}  // namespace orders
