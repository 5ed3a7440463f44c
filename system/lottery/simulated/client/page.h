// The lottery's page, as a browser runs it: page_model.js in a JavaScript engine (Duktape). Whoever
// holds the page passes events in and carries out the effects; page_model.js says which there are.
//
// One script serves many pages. It is deterministic: the engine has neither a clock nor random
// numbers.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "system/script/script.h"

namespace lottery {

struct PageEvent {
  std::string type;
  std::int64_t now_ms = 0;
  std::int64_t random = 0;  // below 2^32
  std::string text;
};
BOOST_DESCRIBE_STRUCT(PageEvent, (), (type, now_ms, random, text))

struct PageEffect {
  std::string type;
  std::string topic;
  std::string epoch;
  std::int64_t offset = 0;
  std::int64_t anew = 0;
  std::string text;
};
BOOST_DESCRIBE_STRUCT(PageEffect, (), (type, topic, epoch, offset, anew, text))

struct PageStep {
  std::vector<PageEffect> effects;
  std::int64_t wake_ms = 0;  // when the page wants the event "time"; 0: never
};
BOOST_DESCRIBE_STRUCT(PageStep, (), (effects, wake_ms))

// What the user asked for (event pressed).
struct PageWish {
  std::string operation;
  std::string key;
  std::int64_t patience = 0;  // answers without an outcome before he gives up; 0: never
  std::int64_t amount = 0;    // what it takes off his balance, in minor units
};
BOOST_DESCRIBE_STRUCT(PageWish, (), (operation, key, patience, amount))

// What came back (event answered).
struct PageAnswer {
  std::string key;
  std::int64_t status = 0;  // 0: no answer
  bool ledger = false;      // the ledger itself has answered
  bool waits = false;       // the user has to wait in front of the sale
};
BOOST_DESCRIBE_STRUCT(PageAnswer, (), (key, status, ledger, waits))

// What came back when the page asked for something to show (event viewed).
struct PageView {
  std::string name;
  std::int64_t status = 0;  // 0: no answer
};
BOOST_DESCRIBE_STRUCT(PageView, (), (name, status))

// What the ledger said about the user's balance (event balance_told).
struct PageBalance {
  std::int64_t edition = 0;  // the text of the effect that asked for it
  std::int64_t index = 0;    // the state of the ledger that it is from; 0: there was no answer
  std::int64_t amount = 0;   // in minor units
};
BOOST_DESCRIBE_STRUCT(PageBalance, (), (edition, index, amount))

class PageScript {
 public:
  PageScript();

  // Returns the number of the new page.
  std::int64_t open(const std::vector<std::string>& topics);
  // Errors of both: std::runtime_error with the script's message and line, when it throws.
  PageStep step(std::int64_t page, const PageEvent& event);
  void close(std::int64_t page);

  // One for all simulated browsers of this program: an engine of its own would cost each of them
  // half a millisecond. Pages know nothing of each other.
  static PageScript& shared();

 private:
  script::Script script_;
};

}  // namespace lottery
