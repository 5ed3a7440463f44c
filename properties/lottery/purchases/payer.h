// Who moves the money, together with the lottery's code that talks to them.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "properties/lottery/purchases/books.h"
#include "properties/lottery/purchases/bounds.h"
#include "properties/lottery/purchases/messages.h"

namespace purchases {

// An event that needs no message: somebody acts, or a time has come.
struct Offer {
  Message message;  // its words, and its entry if it has one, which the ledger applies at once
  bool is_dependable = false;           // see exhaustive::Successors
  std::optional<Outside> outside = {};  // null: it stays
  std::vector<Message> sent = {};
  // What becomes of each message under way; null: it is gone. Empty: all stay.
  std::function<std::optional<Message>(const Message&)> keeps = {};
  bool is_repeat = false;         // of a request under its key, so it must change nothing
  bool is_for_all = false;        // it is no event of this buyer's
  bool is_after_closing = false;  // the ledger must refuse it
};

// One thing that may come of a request.
struct Effect {
  std::string words;
  Answer answer = {};
  std::optional<Outside> outside = {};  // null: it stays
};

class Payer {
 public:
  Payer() = default;
  Payer(const Payer&) = delete;
  Payer& operator=(const Payer&) = delete;
  virtual ~Payer() = default;

  virtual std::vector<Offer> offers(const Books& books, const Outside& outside) = 0;
  virtual std::vector<Effect> effects(const Outside& outside, const Request& request) = 0;
  // What the sender of the message sends next. REQUIRES: the message has a task.
  virtual std::vector<Message> resume(const Message& message, const Answer& answer) = 0;
};

// Ownership: the arguments outlive the result. `notes` gets each kind of answer.
std::unique_ptr<Payer> built_in_bank(const Bounds& bounds, exhaustive::Parts& notes);
std::unique_ptr<Payer> provider(const Bounds& bounds, exhaustive::Parts& notes);

// The events of the buyer, of staff, and of the draw.
std::vector<Offer> offers_of_people(const Books& books, const Bounds& bounds);

}  // namespace purchases
