// The lottery's real client for Stripe, with its requests answered by a function.
//
// A coroutine cannot be copied, but this client computes everything from the answers that it gets.
// So its state is the list of these, and it is run again from the start for each further one.
#pragma once

#include <functional>
#include <optional>
#include <stdexcept>
#include <vector>

#include "properties/lottery/purchases/messages.h"
#include "system/lottery/payments/payment_steps.h"

namespace purchases {

using Responder = std::function<Answer(const Request&)>;

// The client has aborted, or does not end. All functions here may throw it.
class ClientFailed : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// One call of the provider, so far.
struct Progress {
  std::optional<Request> next;  // null: it has ended
  lottery::Standing standing;   // if so
};
Progress progress_of(const lottery::PaymentStep& step, const std::vector<Answer>& answers);

// What a webhook about this object means. Null: nothing.
std::optional<lottery::Command> hear(const rpc::Json& object, bool is_forged,
                                     const Responder& responder);
// The rows of the provider's list after the first `read`.
std::vector<lottery::RecordMovement> movements(std::int64_t read, const Responder& responder);

}  // namespace purchases
