#include "simnet/calls/log.h"

#include <algorithm>
#include <deque>
#include <numeric>
#include <utility>

#include "simnet/calls/parents.h"

namespace calls {

class Log::Connection final : public Listener {
 public:
  Connection(Log& log, const Endpoints& endpoints) : log_(log), endpoints_(endpoints) {
    if (log.own_protocols_) {
      decoder_ = log.own_protocols_(endpoints.port, *this);
    }
    is_recognised_ = decoder_ != nullptr;
  }

  void add(const Message& message) {
    if (is_recognised_) {
      decode(message);
      return;
    }
    if (!early_.empty() && early_.front().side != message.side) {
      begin(Protocol::unknown);
      decode(message);
      return;
    }
    early_.push_back({message.number, message.sent_us, message.side, {}});
    early_bytes_.emplace_back(message.bytes);
    const std::string all =
        std::accumulate(early_bytes_.begin(), early_bytes_.end(), std::string());
    if (const std::optional<Protocol> protocol = recognise(message.side, all)) {
      begin(*protocol);
    }
  }

  void close() {
    if (decoder_) {
      decoder_->close();
    }
  }

  void end() {
    if (!is_recognised_) {
      begin(Protocol::unknown);
    }
    if (decoder_) {
      decoder_->end();
    }
  }

  std::optional<Unanswered> unanswered() const {
    return decoder_ ? decoder_->unanswered() : std::nullopt;
  }

  void on_request(Request request, std::uint64_t first_byte) override {
    if (request.awaits_answer) {
      unanswered_.push_back(log_.calls_.size());
    }
    add_call(decoder_->protocol(), std::move(request), transfer_from(Side::caller, first_byte));
  }

  void on_answer(Answer answer, std::uint64_t first_byte) override {
    if (unanswered_.empty()) {
      return;
    }
    Call& call = log_.calls_[unanswered_.front()];
    call.answer = std::move(answer);
    call.answer_transfer = transfer_from(Side::callee, first_byte);
    if (call.is_to_database()) {
      call.transaction = transaction_.empty() ? ++log_.transactions_
                                              : log_.calls_[transaction_.front()].transaction;
      transaction_.push_back(unanswered_.front());
    }
    unanswered_.pop_front();
  }

  void on_commit_error(std::string error) override {
    if (!transaction_.empty()) {
      log_.calls_[transaction_.back()].answer = {.has_failed = true, .status = std::move(error)};
    }
  }

  void on_transaction_end(TransactionEnd end) override {
    for (const std::size_t index : std::exchange(transaction_, {})) {
      if (end == TransactionEnd::committed) {
        log_.calls_[index].committed_us = pieces_of(Side::callee).back().sent_us;
      }
    }
  }

 private:
  // A message, by its place in the stream of its side.
  struct Piece {
    std::size_t number;
    std::int64_t sent_us;
    std::uint64_t end;  // the position after its last byte
  };

  std::deque<Piece>& pieces_of(Side side) { return side == Side::caller ? sent_ : answered_; }

  void begin(Protocol protocol) {
    is_recognised_ = true;
    decoder_ = decoder_for(protocol, *this);
    const std::vector<std::string> bytes = std::exchange(early_bytes_, {});
    for (std::size_t i = 0; Message message : std::exchange(early_, {})) {
      message.bytes = bytes[i++];
      decode(message);
    }
  }

  void decode(const Message& message) {
    if (!decoder_) {
      add_undecoded(message);
      return;
    }
    std::deque<Piece>& pieces = pieces_of(message.side);
    const std::uint64_t before = pieces.empty() ? 0 : pieces.back().end;
    pieces.push_back({message.number, message.sent_us, before + message.bytes.size()});
    try {
      decoder_->feed(message.side, message.bytes);
    } catch (const Undecodable&) {
      decoder_.reset();
      for (const std::size_t index : std::exchange(unanswered_, {})) {
        log_.calls_[index].request.awaits_answer = false;
      }
    }
  }

  // From the message that has this byte to the latest one. Earlier ones are not needed again.
  Transfer transfer_from(Side side, std::uint64_t first_byte) {
    std::deque<Piece>& pieces = pieces_of(side);
    while (pieces.size() > 1 && pieces.front().end <= first_byte) {
      pieces.pop_front();
    }
    return {pieces.front().number, pieces.back().number, pieces.front().sent_us};
  }

  void add_call(Protocol protocol, Request request, const Transfer& transfer) {
    log_.calls_.push_back({.caller = endpoints_.caller,
                           .callee = endpoints_.callee,
                           .connection = endpoints_.connection,
                           .protocol = protocol,
                           .request = std::move(request),
                           .request_transfer = transfer,
                           .port = endpoints_.port});
  }

  // What the callee sends before the first request belongs to no call.
  void add_undecoded(const Message& message) {
    const Transfer transfer{message.number, message.number, message.sent_us};
    const bool is_request = message.side == Side::caller;
    if (is_request && (undecoded_ == kNone || log_.calls_[undecoded_].answer)) {
      undecoded_ = log_.calls_.size();
      add_call(Protocol::unknown, {.operation = "port " + std::to_string(endpoints_.port)},
               transfer);
    }
    if (undecoded_ == kNone) {
      return;
    }
    Call& call = log_.calls_[undecoded_];
    if (!is_request && !call.answer) {
      call.answer.emplace();
      call.answer_transfer = transfer;
    }
    (is_request ? call.request_transfer : call.answer_transfer).last_message = message.number;
    std::string& body = is_request ? call.request.body : call.answer->body;
    body += message.bytes.substr(0, kValueLimit_bytes - body.size());
  }

  Log& log_;
  const Endpoints endpoints_;
  bool is_recognised_ = false;
  // Until then, the messages so far, and a copy of the bytes of each.
  std::vector<Message> early_;
  std::vector<std::string> early_bytes_;
  std::unique_ptr<Decoder> decoder_;  // null: the protocol is unknown
  std::deque<Piece> sent_;
  std::deque<Piece> answered_;
  // Indices of calls.
  std::deque<std::size_t> unanswered_;
  std::vector<std::size_t> transaction_;
  std::size_t undecoded_ = kNone;  // the latest one without a decoder
};

Log::Log(OwnProtocols own_protocols) : own_protocols_(std::move(own_protocols)) {}
Log::~Log() = default;

void Log::add(const Endpoints& endpoints, const Message& message) {
  if (message.bytes.empty()) {
    return;
  }
  std::unique_ptr<Connection>& connection = connections_[endpoints.connection];
  if (!connection) {
    connection = std::make_unique<Connection>(*this, endpoints);
  }
  connection->add(message);
}

void Log::close(std::uint64_t connection) {
  if (const auto found = connections_.find(connection); found != connections_.end()) {
    found->second->close();
  }
}

std::optional<Unanswered> Log::unanswered(std::uint64_t connection) const {
  const auto found = connections_.find(connection);
  return found == connections_.end() ? std::nullopt : found->second->unanswered();
}

std::vector<Call> Log::finish(const std::function<Delivery(std::size_t message)>& delivery_of) {
  for (const auto& [id, connection] : std::exchange(connections_, {})) {
    connection->end();
  }
  std::vector<std::pair<std::size_t, std::size_t>> order;  // first message, and index
  for (Call& call : calls_) {
    for (Transfer* const transfer : {&call.request_transfer, &call.answer_transfer}) {
      if (transfer->first_message != kNone) {
        const Delivery last = delivery_of(transfer->last_message);
        *transfer = {delivery_of(transfer->first_message).number, last.number, transfer->sent_us,
                     last.arrived_us};
      }
    }
    order.emplace_back(call.request_transfer.first_message, order.size());
  }
  std::ranges::sort(order);
  std::vector<Call> calls;
  calls.reserve(order.size());
  for (const auto& [message, index] : order) {
    calls.push_back(std::move(calls_[index]));
  }
  calls_.clear();
  find_parents(calls);
  return calls;
}

}  // namespace calls
