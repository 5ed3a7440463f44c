// What is under way for one buyer, and what the bank or provider has of them.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "system/lottery/protocol/ledger_call.h"

namespace purchases {

// A deadline of one row has passed. It is moved back for one entry, and forward again afterwards.
// So each command is tried before and after each deadline, whatever the other clocks say.
struct Shift {
  std::string table;
  std::string column;
  std::string row;  // its primary key
  std::int64_t by_us = 0;
};
BOOST_DESCRIBE_STRUCT(Shift, (), (table, column, row, by_us))

// One entry of the log.
struct Entry {
  std::string commands;  // packed; empty: there is no entry
  std::vector<Shift> shifts = {};
  std::int64_t index = 0;  // for buyer-1; 0: no id is made of it
  // Each buyer has a list of their own at the bank or provider, so that the order of rows of
  // different buyers makes no further states. The ledger has read so many rows of it. Below 0: the
  // entry is not about that list.
  std::int64_t read = -1;
};
BOOST_DESCRIBE_STRUCT(Entry, (), (commands, shifts, index, read))

struct Request {
  std::string method;  // empty: there is no request
  std::string target = {};
  std::string key = {};
  std::string body = {};
};
BOOST_DESCRIBE_STRUCT(Request, (), (method, target, key, body))

struct Answer {
  static constexpr int kNotAsked = -1;  // the breaker is open
  int status = 0;                       // 0: none has come
  std::string body = {};
  bool is_repeated = false;  // it was stored under the idempotency key
};
BOOST_DESCRIBE_STRUCT(Answer, (), (status, body, is_repeated))

// An entry for the ledger, or a request for the bank or provider. Once it is sent, it can arrive at
// any later time, any number of times, or never. That covers loss, duplication and delay, and also
// a sender that crashes or is paused.
struct Message {
  std::string words;
  Entry entry = {};
  Request request = {};
  std::string task = {};    // packed: how its sender goes on with the answer; empty: it does not
  std::string charge = {};  // the payment that an entry is about, if its deadline matters
  bool is_twin = false;     // it names the second of two objects for that charge
  std::string abort = {};   // if not empty, it is no message: its sender has aborted with this text
};
BOOST_DESCRIBE_STRUCT(Message, (), (words, entry, request, task, charge, is_twin, abort))

// An entry that nobody waits for.
Message message_of(const lottery::Proposals& commands);
// Such as "record_charge captured": the type, and the word that decides what the command does.
std::string kind_of(const lottery::Command& command);

// The id by which the provider lists the row with this number, from 1; empty for 0.
std::string movement_id(std::int64_t number);
std::int64_t movement_number(const std::string& id);

// Money that has moved.
struct Moved {
  std::string kind;  // charge, refund, refund_failure, payout, dispute or dispute_reversal
  std::string key;   // of the bank, or the provider's object
  std::string reference;
  std::int64_t amount = 0;
  bool is_again = false;  // under a key that the bank had promised to keep
};
BOOST_DESCRIBE_STRUCT(Moved, (), (kind, key, reference, amount, is_again))

struct Object {
  std::string id;
  std::string status;
  std::string parent = {};  // the intent of a refund or dispute, the group of a transfer
};
BOOST_DESCRIBE_STRUCT(Object, (), (id, status, parent))

// What is stored under an idempotency key.
struct Kept {
  std::string key;
  int status = 0;
  std::string outcome = {};  // the provider's object or error
  bool is_outlived = false;  // by the call: it can still be executed when the key is forgotten
};
BOOST_DESCRIBE_STRUCT(Kept, (), (key, status, outcome, is_outlived))

// The bank's or provider's records of one buyer.
struct Outside {
  std::vector<Moved> rows;
  std::int64_t read = 0;        // of them, by the ledger
  std::vector<Object> objects;  // by id; a charge only when it has left its first status
  std::vector<Kept> kept;       // by key
  bool is_day_over = false;     // since the payout was first handed out

  const Object* object(const std::string& id) const;
  void put(const Object& object);
  const Kept* under(const std::string& key) const;
  void keep(const Kept& answer);
  std::int64_t sum(std::string_view kind) const;
};
BOOST_DESCRIBE_STRUCT(Outside, (), (rows, read, objects, kept, is_day_over))

}  // namespace purchases
