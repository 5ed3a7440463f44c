// Source: PostgreSQL's manual, "Frontend/Backend Protocol".
#include <utility>

#include "properties/rows/clients.h"
#include "properties/rows/passwords.h"
#include "simnet/calls/bytes.h"

namespace rows {
namespace {

std::string big_endian_32(std::size_t number) {
  std::string bytes;
  for (const unsigned shift : {24U, 16U, 8U, 0U}) {
    bytes += static_cast<char>(number >> shift);
  }
  return bytes;
}

class PostgresSession final : public Database {
 public:
  PostgresSession(Wire wire, const std::optional<Login>& login) : wire_(std::move(wire)) {
    try {
      if (login) {
        log_in(*login);
        for (const std::string& statement : login->settings) {
          run(statement);
        }
      } else {
        send("S", "");  // which ends a pipeline
        read_result();
      }
    } catch (const QueryError& error) {
      throw Unreadable(error.what());
    }
    begin();
  }

  Engine engine() const override { return Engine::postgres; }

  Table query(const std::string& sql) override {
    try {
      return run(sql);
    } catch (const QueryError&) {
      begin();
      throw;
    }
  }

 private:
  struct Message {
    char type = 0;
    std::string body;
  };

  void send(const std::string& type, const std::string& body) {
    wire_.send(type + big_endian_32(body.size() + 4) + body);
  }

  Message receive() {
    const std::string head = wire_.take(5);
    const std::uint64_t length = calls::Fields(std::string_view(head).substr(1)).big_endian(4);
    if (length < 4) {
      throw Unreadable("it does not follow PostgreSQL's protocol");
    }
    return {.type = head.front(), .body = wire_.take(length - 4)};
  }

  [[noreturn]] static void fail(const std::string& body) {
    calls::Fields fields(body);
    std::string message;
    bool lacks_table = false;
    bool is_of_server = false;
    for (std::string_view field = fields.until_zero(); !field.empty();
         field = fields.until_zero()) {
      lacks_table = lacks_table || field == "C42P01" || field == "C42501";
      // Conflicts, resources, locks, cancellation and errors of the system.
      is_of_server = is_of_server || (field.starts_with('C') &&
                                      std::string_view("40 53 55 57 58").find(field.substr(1, 2)) !=
                                          std::string_view::npos);
      if (field.starts_with('M')) {
        message = field.substr(1);
      }
    }
    if (is_of_server) {
      throw Unreadable(message);
    }
    throw QueryError(message, lacks_table);
  }

  void authenticate(const Login& login, calls::Fields request) {
    enum Method : std::uint8_t {
      kDone = 0,
      kCleartext = 3,
      kMd5 = 5,
      kSasl = 10,
      kSaslContinue = 11,
      kSaslFinal = 12
    };
    switch (request.big_endian(4)) {
      case kDone:
      case kSaslFinal:
        break;
      case kCleartext:
        send("p", login.password + '\0');
        break;
      case kMd5:
        send("p", md5_proof(login.user, login.password, request.take(4)) + '\0');
        break;
      case kSasl:
        send("p", std::string("SCRAM-SHA-256") + '\0' +
                      big_endian_32(scram_first_message().size()) + scram_first_message());
        break;
      case kSaslContinue:
        send("p", scram_final_message(login.password, std::string(request.rest())));
        break;
      default:
        throw Unreadable("it asks for another kind of login than a password");
    }
  }

  void log_in(const Login& login) {
    constexpr std::size_t kVersion3 = 3U << 16U;
    std::string start_up = big_endian_32(kVersion3) + "user" + '\0' + login.user + '\0' +
                           "database" + '\0' + login.database + '\0';
    for (const auto& [name, value] : login.parameters) {
      start_up.append(name).append(1, '\0').append(value).append(1, '\0');
    }
    send("", start_up + '\0');
    for (Message message = receive(); message.type != 'Z'; message = receive()) {
      if (message.type == 'E') {
        fail(message.body);
      }
      if (message.type == 'R') {
        authenticate(login, calls::Fields(message.body));
      }
    }
  }

  // Without row_security, a policy that would hide rows causes an error.
  void begin() {
    try {
      run("ROLLBACK; BEGIN ISOLATION LEVEL REPEATABLE READ, READ ONLY; SET client_encoding = UTF8; "
          "SET statement_timeout = 0; SET lock_timeout = 0; "
          "SET row_security = off; SET client_min_messages = error");
    } catch (const QueryError& error) {
      throw Unreadable(error.what());
    }
  }

  Table run(const std::string& sql) {
    send("Q", sql + '\0');
    return read_result();
  }

  static Row row_in(calls::Fields fields) {
    Row row(fields.big_endian(2));
    for (Value& value : row) {
      if (const std::uint64_t length = fields.big_endian(4); length != UINT32_MAX) {
        value = fields.take(length);
      }
    }
    return row;
  }

  Table read_result() {
    constexpr std::size_t kAfterColumnName_bytes = 18;
    Table result;
    TableFiller filler(result);
    std::optional<std::string> error;
    for (Message message = receive(); message.type != 'Z'; message = receive()) {
      calls::Fields fields(message.body);
      if (message.type == 'T') {
        result.columns.resize(fields.big_endian(2));
        for (Column& column : result.columns) {
          column.name = fields.until_zero();
          fields.take(kAfterColumnName_bytes);
        }
      } else if (message.type == 'D') {
        filler.add(row_in(fields));
      } else if (message.type == 'E') {
        error = message.body;
      }
    }
    if (error) {
      fail(*error);
    }
    return result;
  }

  Wire wire_;
};

}  // namespace

std::unique_ptr<Database> open_postgres(Wire wire, const std::optional<Login>& login) {
  return std::make_unique<PostgresSession>(std::move(wire), login);
}

}  // namespace rows
