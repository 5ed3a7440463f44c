// Sources: MySQL's and MariaDB's "Client/Server Protocol".
#include <algorithm>
#include <array>
#include <utility>

#include "properties/rows/clients.h"
#include "properties/rows/passwords.h"
#include "simnet/calls/bytes.h"
#include "simnet/calls/protocols/mysql_values.h"

namespace rows {
namespace {

std::string little_endian(std::size_t number, std::size_t size) {
  std::string bytes;
  for (; bytes.size() < size; number >>= 8U) {
    bytes += static_cast<char>(number);
  }
  return bytes;
}

class MysqlSession final : public Database {
 public:
  MysqlSession(Wire wire, const std::optional<Login>& login) : wire_(std::move(wire)) {
    if (login) {
      log_in(*login);
    } else {
      find_out_about_attributes();
    }
    try {
      for (const char* const statement :
           {"ROLLBACK", "SET NAMES utf8mb4", "SET SESSION sql_select_limit = DEFAULT",
            "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ",
            "START TRANSACTION READ ONLY"}) {
        query(statement);
      }
    } catch (const QueryError& error) {
      throw Unreadable(error.what());
    }
  }

  Engine engine() const override { return Engine::mysql; }

  Table query(const std::string& sql) override {
    sequence_ = 0;
    send("\x03" + attributes_ + sql);
    Table result;
    const std::string first = receive_unless_error();
    if (first.starts_with(kOk)) {
      return result;
    }
    calls::Fields count(first);
    result.columns.resize(calls::mysql::take_length(count));
    for (Column& column : result.columns) {
      column.name = column_name_in(receive());
    }
    // An EOF packet follows the columns unless the program has turned that off. The OK packet that
    // then ends the rows is longer.
    constexpr std::size_t kEof_bytes = 5;
    std::string packet = receive_unless_error();
    if (packet.starts_with(kEof) && packet.size() == kEof_bytes) {
      packet = receive_unless_error();
    }
    for (TableFiller filler(result); !packet.starts_with(kEof) || packet.size() >= kFull_bytes;
         packet = receive_unless_error()) {
      filler.add(row_in(calls::Fields(packet)));
    }
    return result;
  }

 private:
  static constexpr char kOk = '\0', kMoreData = '\x01', kNull = '\xFB', kEof = '\xFE';
  static constexpr std::size_t kFull_bytes = 0xFF'FFFF;  // the next packet continues such a one

  void send(const std::string& body) {
    wire_.send(little_endian(body.size(), 3) + static_cast<char>(sequence_++) + body);
  }

  std::string receive() {
    std::string body;
    for (std::size_t length = kFull_bytes; length == kFull_bytes;) {
      const std::string head = wire_.take(4);
      length = calls::Fields(head).little_endian(3);
      sequence_ = static_cast<std::uint8_t>(head.back() + 1);
      body += wire_.take(length);
    }
    return body;
  }

  std::string receive_unless_error() {
    constexpr std::array kOfMissingTable{1046U, 1142U, 1146U};  // also no schema, and no privilege
    // Time limits, deadlocks, and a table that has changed.
    constexpr std::array kOfServer{1205U, 1213U, 1317U, 1412U, 1969U, 3024U};
    constexpr std::size_t kSqlState_bytes = 6;
    std::string packet = receive();
    if (!packet.starts_with('\xFF')) {
      return packet;
    }
    calls::Fields error(std::string_view(packet).substr(1));
    const std::uint64_t code = error.little_endian(2);
    error.take(error.rest().starts_with('#') ? kSqlState_bytes : 0);
    if (std::ranges::count(kOfServer, code) > 0) {
      throw Unreadable(std::string(error.rest()));
    }
    throw QueryError(std::string(error.rest()), std::ranges::count(kOfMissingTable, code) > 0);
  }

  static std::string column_name_in(const std::string& definition) {
    calls::Fields fields(definition);
    for (int before = 0; before < 4; ++before) {  // catalog, schema, and two names of the table
      fields.take(calls::mysql::take_length(fields));
    }
    return std::string(fields.take(calls::mysql::take_length(fields)));
  }

  // calls::mysql::text_row() would cut long values.
  static Row row_in(calls::Fields fields) {
    Row row;
    while (!fields.rest().empty()) {
      if (fields.rest().starts_with(kNull)) {
        fields.take(1);
        row.emplace_back();
      } else {
        row.emplace_back(fields.take(calls::mysql::take_length(fields)));
      }
    }
    return row;
  }

  // Only MySQL 8.0.23 and later read this comment. COM_STMT_PREPARE never has attributes.
  bool may_take_attributes() {
    sequence_ = 0;
    send(std::string("\x16") + "DO /*!80023 ( */ 1");
    return !receive().starts_with(kOk);
  }

  // If the program has agreed on CLIENT_QUERY_ATTRIBUTES, each query begins with their number.
  // Otherwise those bytes are a syntax error. MySQL 5.7.20 crashes on them, so it is not asked.
  void find_out_about_attributes() {
    if (!may_take_attributes()) {
      return;
    }
    attributes_.assign("\0\x01", 2);
    try {
      query("SELECT 1");
    } catch (const QueryError&) {
      attributes_.clear();
    }
  }

  static std::string proof_for(const std::string& plugin, const std::string& password,
                               std::string scramble) {
    constexpr std::size_t kScramble_bytes = 20;
    scramble.resize(kScramble_bytes);
    if (password.empty()) {
      return "";
    }
    return plugin == "caching_sha2_password" ? caching_sha2_proof(password, scramble)
                                             : native_proof(password, scramble);
  }

  void answer_greeting(calls::Fields greeting, const Login& login) {
    // CLIENT_LONG_PASSWORD, CONNECT_WITH_DB, PROTOCOL_41, TRANSACTIONS, SECURE_CONNECTION and
    // PLUGIN_AUTH.
    constexpr std::size_t kCapabilities = 0x1 | 0x8 | 0x200 | 0x2000 | 0x8000 | 0x8'0000;
    constexpr char kUtf8mb4 = 45;
    greeting.until_zero();
    greeting.take(4);
    std::string scramble(greeting.take(8));
    greeting.take(19);
    scramble += greeting.until_zero();
    const std::string plugin(greeting.until_zero());
    const std::string proof = proof_for(plugin, login.password, scramble);
    send(little_endian(kCapabilities, 4) + little_endian(kFull_bytes, 4) + kUtf8mb4 +
         std::string(23, '\0') + login.user + '\0' + static_cast<char>(proof.size()) + proof +
         login.database + '\0' + plugin + '\0');
  }

  void log_in(const Login& login) {
    try {
      answer_greeting(calls::Fields(receive_unless_error()), login);
      for (std::string packet = receive_unless_error(); !packet.starts_with(kOk);
           packet = receive_unless_error()) {
        calls::Fields fields(std::string_view(packet).substr(1));
        if (packet.starts_with(kEof)) {  // it asks for another plugin
          const std::string plugin(fields.until_zero());
          send(proof_for(plugin, login.password, std::string(fields.rest())));
        } else if (!packet.starts_with(kMoreData) || fields.rest() != "\x03") {
          throw Unreadable("it does not take the password of " + login.user);
        }
      }
    } catch (const QueryError& error) {
      throw Unreadable(error.what());
    }
  }

  Wire wire_;
  std::uint8_t sequence_ = 0;
  std::string attributes_;  // of each query
};

}  // namespace

std::unique_ptr<Database> open_mysql(Wire wire, const std::optional<Login>& login) {
  return std::make_unique<MysqlSession>(std::move(wire), login);
}

}  // namespace rows
