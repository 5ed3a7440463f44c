// What the lottery owes each user, derived as an accountant would who has never seen its rules:
// from the bank's journal, from the requests of users and staff with their responses, and from the
// published prices and prizes. It uses neither the ledger's transfers nor the reference, so it does
// not share their design errors.
//
// Each cause of money has one specialization of note() in statements.cc. A new way to pay, or to
// get money, needs one more.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "system/lottery/protocol/events.h"

namespace properties {

// All in minor units.
struct Statement {
  std::int64_t paid_in = 0;  // charges, less refunds and what disputes have returned in their place
  std::int64_t spent = 0;    // on the user's tickets, unless staff have refunded them
  std::int64_t won = 0;
  std::int64_t adjusted = 0;  // by staff
  std::int64_t paid_out = 0;
  // The most that staff may have taken back after disputes. They get no more than the balance had
  // at that time.
  std::int64_t taken_back_max = 0;

  std::int64_t owed() const { return paid_in - spent + won + adjusted - paid_out; }
};

class Statements {
 public:
  // The log's next command, and the ledger's response. `place`: such as "12.0", for position 0 of
  // entry 12.
  void add(const lottery::Command& request, const lottery::CommandReply& response,
           const std::string& place);
  // A row of the journal of the bank or provider. It may come again.
  void add(const lottery::BankMoved& row);

  // By user. `results` has the tickets and the published prizes. REQUIRES: nothing is under way.
  // Errors: store::Error.
  std::map<std::string, Statement> of_users(store::Database& results) const;
  // What the bank has taken and paid for the lottery, before fees. Unmatched rows count once staff
  // have settled them.
  std::int64_t at_bank() const;

 private:
  struct Request {
    const lottery::CommandReply& response;
    const std::string& place;
  };
  struct Order {
    std::string user;
    std::int64_t ticket_price = 0;  // what each of its tickets costs the user
  };
  struct Adjustment {
    std::string user;  // empty: the operator
    std::int64_t amount = 0;
  };

  // An accepted request. By default it causes no money.
  template <class Command>
  void note(const Command& /*command*/, const Request& /*request*/) {}

  void note_price(const Request& request);
  bool is_matched(const lottery::BankMoved& row) const;

  std::map<std::string, std::int64_t> prices_;  // by draw, as last published
  std::map<std::string, Order> orders_;         // by purchase
  std::map<std::string, std::string> payees_;   // by payout
  // By the id under which staff settle them, and their key. A bank that has lost its disk uses the
  // same ids again.
  std::map<std::pair<std::string, std::string>, lottery::BankMoved> rows_;
  std::map<std::string, std::string> settled_;                               // for whom, by that id
  std::map<std::string, Adjustment> taken_back_;                             // by dispute
  std::map<std::pair<std::string, std::string>, std::int64_t> corrections_;  // by user and id
};

}  // namespace properties
