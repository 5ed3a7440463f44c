#include "simnet/calls/splitting/splitter.h"

namespace calls {

void Splitter::from_client(std::string_view bytes) {
  requests_ += bytes;
  advance();
}

void Splitter::from_server(std::string_view bytes) {
  answers_ += bytes;
  advance();
}

void Splitter::begin(Piece piece) {
  piece_ = std::move(piece);
  is_planned_ = false;
  answer_ = {};
  advance();
}

void Splitter::end() {
  for_server_ += std::exchange(requests_, {});
  for_client_ += std::exchange(answers_, {});
}

void Splitter::fail(std::string message) {
  answer_ = {.has_failed = true, .status = std::move(message)};
  is_skipping_ = true;
}

void Splitter::advance() {
  if (!piece_) {
    return;
  }
  is_planned_ = is_planned_ || plan(*piece_);
  if (!is_planned_) {
    return;
  }
  for (; !exchanges_.empty(); exchanges_.pop_front()) {
    if (!std::exchange(is_sent_, true)) {
      for_server_ += exchanges_.front().bytes;
    }
    if (!read_answer(*piece_, exchanges_.front())) {
      return;
    }
    is_sent_ = false;
  }
  if (piece_->kind == Piece::Kind::commit && piece_->is_last) {
    end_batch();
    for_client_ += std::exchange(withheld_, {});
    is_skipping_ = false;
  }
  piece_.reset();
}

}  // namespace calls
