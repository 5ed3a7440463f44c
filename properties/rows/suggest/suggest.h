// Suggests checks from what a run without faults has done, one request at a time.
//
// The names of tables and columns only decide what is tried. A check is suggested if the run bears
// it out, and the user then owns it: no verdict depends on this code.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "properties/rows/database.h"
#include "properties/rows/history.h"
#include "simnet/calls/schema.h"

namespace suggest {

// An HTTP request of a client, with its response.
struct Request {
  std::string operation = {};
  std::string path = {};
  std::string body = {};
  std::string idempotency_key = {};
  int status = 0;
  std::string location = {};
  std::string response = {};
  std::int64_t began_us = 0;  // when it was let through
  std::int64_t answered_us = 0;
  bool is_to_bank = false;
};

// A charge or a refund at the bank.
struct Payment {
  std::int64_t at_us = 0;
  std::int64_t amount = 0;   // negative for a refund
  std::int64_t charges = 0;  // how it changes the number of charges that are not refunded in full
};

// It has no secrets, except in `statements`. A value of those is only used if a row has it too.
struct Sample {
  rows::History history = {};
  std::map<std::string, rows::Engine> engines = {};  // by machine; SQLite is the default
  calls::Schema schema = {};
  std::vector<Request> requests = {};  // in their order; only a long poll overlaps others
  std::vector<Payment> payments = {};
  std::vector<calls::Call> statements = {};  // the reads of SQL servers
};

struct Check {
  std::string name;
  std::string reason;  // a sentence about what the run has shown
  std::string query;
  std::string database = {};  // empty unless several machines have its table
  std::string witness = {};   // a query that returns rows unless the check is vacuous; may be empty
  bool is_obvious = false;    // so it is right even if a run without faults breaks it
  // The total that it explains, or empty. Checks of one total are alternatives, the best first.
  std::string total = {};
};

struct Suggestions {
  std::vector<Check> checks = {};        // of those with one name, only one is to be taken
  std::vector<std::string> totals = {};  // of stock or money, each of which should get a check
};

Suggestions suggest_checks(const Sample& sample);

}  // namespace suggest
