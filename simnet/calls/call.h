// A call is a request and its answer, as data. Log (log.h) finds calls in the bytes of connections,
// and words.h puts them into words.
//
// Texts are the bytes that were sent. They may contain secrets and need not be UTF-8.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace calls {

// How much of a call is kept. Anything beyond is read and dropped.
inline constexpr std::size_t kStatementLimit_bytes = std::size_t{1} << 20;
inline constexpr std::size_t kBodyLimit_bytes = 16'384;
inline constexpr std::size_t kValueLimit_bytes = 1024;  // of a parameter, a key or a cell
inline constexpr std::size_t kValuesLimit = 256;        // parameters, keys, or cells of a row
inline constexpr std::size_t kRowsLimit = 16;

inline constexpr std::size_t kNone = SIZE_MAX;
inline constexpr std::int64_t kNever = -1;

enum class Protocol : std::uint8_t {
  unknown,  // a request is all that the caller sends until the callee sends something
  http,
  postgres,
  mysql,
  redis,
  rpc,     // a system's own
  sqlite,  // a lock of a database file (sqlite_locks.h); the caller is also the callee
};

using Value = std::optional<std::string>;  // without a value: NULL, or nil
using Row = std::vector<Value>;

// Hashes of cookies, by their names, and of the header Authorization, under the empty name.
using Credentials = std::map<std::string, std::uint64_t>;

struct Parameter {
  // "$1" for a value that is bound to a statement, or the name in a query string. Literals of a
  // statement and arguments of a command have none.
  std::string name;
  Value value;

  bool operator==(const Parameter&) const = default;
};

struct Request {
  // What is equal for all calls of one kind: a method and route ("POST /orders/{id}"), a statement
  // without its values, a Redis command, or the name of an RPC.
  std::string operation;
  std::string text = {};  // as it was sent: the method and target, or the whole statement
  std::vector<Parameter> parameters = {};
  std::set<std::string> reads = {};  // tables, keys or paths
  std::set<std::string> writes = {};
  std::string idempotency_key = {};
  std::string body = {};
  Credentials credentials = {};
  bool awaits_answer = true;  // false also if the connection could not be decoded up to the answer

  bool only_reads() const { return !reads.empty() && writes.empty(); }
  bool operator==(const Request&) const = default;
};

struct Answer {
  bool has_failed = false;
  std::string status = {};  // "200 OK", "UPDATE 1", "QUEUED"; or the message of an error
  std::vector<Row> rows = {};
  std::uint64_t row_count = 0;  // including the rows that were not kept
  std::string body = {};
  // How many rows its statements have inserted, updated or deleted. Null: the database does not
  // say.
  std::optional<std::uint64_t> changed_rows = {};
  Credentials new_cookies = {};
  std::string location = {};  // of a response of HTTP

  bool operator==(const Answer&) const = default;
};

// How a request or an answer has crossed the network. Messages are numbered by whoever feeds the
// Log.
struct Transfer {
  std::size_t first_message = kNone;
  std::size_t last_message = kNone;
  std::int64_t sent_us = kNever;     // its first byte
  std::int64_t arrived_us = kNever;  // its last byte

  bool operator==(const Transfer&) const = default;
};

struct Call {
  std::uint32_t caller = 0;  // hosts
  std::uint32_t callee = 0;
  std::uint64_t connection = 0;
  Protocol protocol = Protocol::unknown;
  Request request;
  Transfer request_transfer = {};
  std::optional<Answer> answer = {};
  Transfer answer_transfer = {};
  // Equal for the calls of one transaction of a database, also if it has a single statement. 0 in
  // other protocols, and without an answer.
  std::uint64_t transaction = 0;
  // When the database sent the confirmation that this transaction is committed.
  std::int64_t committed_us = kNever;
  // The index of the call that the caller was serving. The bytes do not say that, so with
  // concurrent requests it is a guess (parents.h).
  std::size_t parent = kNone;
  std::uint16_t port = 0;  // of the callee

  bool is_to_database() const {
    return protocol == Protocol::postgres || protocol == Protocol::mysql ||
           protocol == Protocol::redis;
  }
  bool is_at_store() const { return is_to_database() || protocol == Protocol::sqlite; }
};

}  // namespace calls
