// One connection as a list of messages, and the bytes of the protocols that the decoders read.
#pragma once

#include <string>
#include <vector>

#include "simnet/calls/log.h"
#include "simnet/calls/words.h"

namespace calls_test {

using namespace std::string_literals;
using calls::Side;

struct Turn {
  Side side;
  std::string bytes;
};
using Conversation = std::vector<Turn>;

inline Turn ask(std::string bytes) { return {Side::caller, std::move(bytes)}; }
inline Turn reply(std::string bytes) { return {Side::callee, std::move(bytes)}; }
inline Conversation operator+(Conversation first, const Conversation& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

// Message n is sent at 10 n microseconds, and takes 5.
class Network {
 public:
  void send(const calls::Endpoints& endpoints, const Conversation& conversation) {
    for (const Turn& turn : conversation) {
      log_.add(endpoints, {sent_, time_of(sent_), turn.side, turn.bytes});
      ++sent_;
    }
  }
  std::vector<calls::Call> finish() {
    return log_.finish([](std::size_t n) { return calls::Delivery{n, time_of(n) + 5}; });
  }

 private:
  static std::int64_t time_of(std::size_t n) { return static_cast<std::int64_t>(10 * n); }

  calls::Log log_;
  std::size_t sent_ = 0;
};

inline std::vector<calls::Call> decode(const Conversation& conversation) {
  Network network;
  network.send({.connection = 1, .caller = 0, .callee = 1, .port = 7}, conversation);
  return network.finish();
}

// "request -> answer" for each call, with " [committed]" if that is so.
inline std::vector<std::string> transcript(const Conversation& conversation) {
  std::vector<std::string> lines;
  for (const calls::Call& call : decode(conversation)) {
    lines.push_back(request_words(call, {}) + (call.answer ? " -> " + answer_words(call, {}) : "") +
                    (call.committed_us == calls::kNever ? "" : " [committed]"));
  }
  return lines;
}

inline std::string little_endian(std::uint64_t value, std::size_t bytes) {
  std::string text;
  for (; text.size() < bytes; value >>= 8) {
    text += static_cast<char>(value & 0xFF);
  }
  return text;
}

inline std::string big_endian(std::uint64_t value, std::size_t bytes) {
  const std::string text = little_endian(value, bytes);
  return {text.rbegin(), text.rend()};
}

namespace pg {

inline std::string message(char type, const std::string& body = "") {
  return type + big_endian(body.size() + 4, 4) + body;
}
inline std::string values(const calls::Row& row) {
  std::string bytes = big_endian(row.size(), 2);
  for (const calls::Value& value : row) {
    bytes += value ? big_endian(value->size(), 4) + *value : big_endian(UINT32_MAX, 4);
  }
  return bytes;
}
inline std::string query(const std::string& sql) { return message('Q', sql + '\0'); }
inline std::string parse(const std::string& name, const std::string& sql) {
  return message('P', name + '\0' + sql + "\0\0\0"s);
}
// `formats`: of the parameters, and of the result.
inline std::string execute(const std::string& name, const calls::Row& row,
                           const std::string& formats = "\0\0"s) {
  return message('B', '\0' + name + '\0' + formats + values(row) + formats) +
         message('E', "\0\0\0\0\0"s);
}
inline std::string row(const calls::Row& row) { return message('D', values(row)); }
inline std::string complete(const std::string& tag) { return message('C', tag + '\0'); }
inline std::string error(const std::string& text, const std::string& severity = "ERROR") {
  return message('E', 'V' + severity + "\0M"s + text + "\0\0"s);
}
inline std::string ready(char status = 'I') { return message('Z', {status}); }
inline Turn start_up() { return ask(message(0, "\0\3\0\0user\0ada\0\0"s).substr(1)); }
inline Conversation login() { return {start_up(), reply(message('R', "\0\0\0\0"s) + ready())}; }

}  // namespace pg

namespace mysql {

inline constexpr std::uint64_t kClassic = 0x8201, kTls = 1U << 11, kNoEof = 1U << 24,
                               kAttributes = 1U << 27, kMariaDb = 0x8200 | 1ULL << 36;
inline constexpr char kLong = 3, kDouble = 5, kDateTime = 12, kText = '\xFD';

inline std::string packet(const std::string& body) {
  return little_endian(body.size(), 3) + '\0' + body;
}
inline std::string text(const std::string& value) {
  return static_cast<char>(value.size()) + value;
}
inline std::string ok(char changed_rows = 0, char status = 0, char header = 0) {
  return packet({header, changed_rows, 0, status, 0, 0, 0});
}
inline std::string eof(char status = 0) { return packet({'\xFE', 0, 0, status, 0}); }
inline std::string error(std::uint16_t code, const std::string& text) {
  return packet('\xFF' + little_endian(code, 2) + "#HY000" + text);
}
inline std::string column(char type) {
  return packet("\3def\0\0\0\1c\0\x0C\x21\0\0\0\0\0"s + type + "\0\0\0\0\0"s);
}
inline std::string query(const std::string& sql) { return packet('\3' + sql); }
inline std::string prepared(char id, char columns, char parameters) {
  return packet({0, id, 0, 0, 0, columns, 0, parameters, 0, 0, 0, 0});
}
inline std::string execute(std::uint32_t id, const std::string& values) {
  return packet('\x17' + little_endian(id, 4) + "\0\1\0\0\0"s + values);
}
inline Conversation handshake(std::uint64_t capabilities) {
  const std::string extended = little_endian(capabilities >> 32, 4);
  return {reply(packet("\n8.0\0"s + std::string(13, 's') + little_endian(capabilities, 2) +
                       "\x21\2\0"s + little_endian(capabilities >> 16, 2) + std::string(7, 0) +
                       extended)),
          ask(packet(little_endian(capabilities, 4) + std::string(24, 0) + extended + "ada\0"s))};
}
inline Conversation login(std::uint64_t capabilities = kClassic) {
  return handshake(capabilities) + Conversation{reply(ok())};
}

}  // namespace mysql

inline std::string redis(const std::vector<std::string>& words) {
  std::string bytes = "*" + std::to_string(words.size()) + "\r\n";
  for (const std::string& word : words) {
    bytes += "$" + std::to_string(word.size()) + "\r\n" + word + "\r\n";
  }
  return bytes;
}

inline std::string post(const std::string& target, const std::string& body) {
  return "POST " + target + " HTTP/1.1\r\nContent-Length: " + std::to_string(body.size()) +
         "\r\n\r\n" + body;
}
inline const std::string kHttpOk = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}";

}  // namespace calls_test
