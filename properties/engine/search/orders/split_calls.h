// Calls of SQL that take several steps, on their way through a calls::Splitter at the server's end
// of their connection. The network and the client see them as they would without it.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "simnet/calls/splitting/split_steps.h"
#include "simnet/world.h"

namespace orders {

class SplitCalls final : simnet::StreamFilter, public std::enable_shared_from_this<SplitCalls> {
 public:
  // Gets the answer to the main piece, or the first error. No task of a host is under way.
  using Answered = std::function<void(const calls::SplitStep&, const calls::Answer&)>;

  // REQUIRES: `steps` is not empty.
  SplitCalls(simnet::World& world, simnet::TcpEndPtr server,
             std::unique_ptr<calls::Splitter> splitter, std::vector<calls::SplitStep> steps)
      : world_(world),
        server_(std::move(server)),
        splitter_(std::move(splitter)),
        steps_(std::move(steps)) {}
  SplitCalls(const SplitCalls&) = delete;
  SplitCalls& operator=(const SplitCalls&) = delete;
  ~SplitCalls();

  bool has_begun() const { return next_step_ > 0; }
  // Null: all have been released.
  const calls::SplitStep* next() const;
  // Lets the server take the next step. After an error, that includes the steps which are skipped.
  // REQUIRES: the previous one is answered. The server has read none of the calls before the first.
  void release(Answered answered);
  bool has_changed_behaviour() const { return splitter_->has_changed_behaviour(); }

 private:
  void on_arrived(std::string_view bytes) override;
  void on_written(std::string_view bytes) override;
  void advance_soon();
  void advance();
  bool begin_next_piece();
  void leave_connection();

  simnet::World& world_;
  const simnet::TcpEndPtr server_;
  const std::unique_ptr<calls::Splitter> splitter_;
  const std::vector<calls::SplitStep> steps_;
  std::size_t next_step_ = 0;
  std::size_t next_piece_ = 0;  // of the step before that
  std::size_t released_ = 0;    // the step that `answered_` is for
  Answered answered_;           // empty: no step is under way
  calls::Answer answer_;
  bool is_filtering_ = false;
  bool will_advance_ = false;
};

}  // namespace orders
