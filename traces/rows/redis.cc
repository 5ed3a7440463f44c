// Source: "Redis serialization protocol specification". Both versions of it are read.
#include <algorithm>
#include <charconv>
#include <utility>

#include "traces/rows/clients.h"
#include "traces/rows/sqlite.h"
#include "traces/text.h"

namespace rows {
namespace {

class RedisReader {
 public:
  explicit RedisReader(Wire wire) : wire_(std::move(wire)) {}

  void begin(const std::optional<Login>& login) {
    if (!login) {
      send({"DISCARD"});  // an error, unless the program is within MULTI
      receive();
    } else if (!login->user.empty()) {
      ask({"AUTH", login->user, login->password});
    } else if (!login->password.empty()) {
      ask({"AUTH", login->password});
    }
  }

  Table read() {
    Table table{.name = kRedisTable, .columns = {{"db"}, {"key"}, {"field"}, {"value"}}};
    TableFiller filler(table);
    const std::string spaces = ask({"INFO", "keyspace"}).at(0).value_or("");
    for (std::size_t at = spaces.find("\ndb"); at != std::string::npos;
         at = spaces.find("\ndb", at + 1)) {
      const std::string number = spaces.substr(at + 3, spaces.find(':', at) - at - 3);
      if (number != "0") {  // a cluster refuses the command
        ask({"SELECT", number});
      } else {
        send({"SELECT", number});
        receive();
      }
      Row keys = ask({"KEYS", "*"});
      std::ranges::sort(keys);
      for (std::size_t i = 0; i < keys.size() && !table.is_too_large; ++i) {
        for (auto& [field, value] : entries_of(keys[i].value_or(""))) {
          filler.add({number, keys[i], std::move(field), std::move(value)});
        }
      }
    }
    if (table.is_too_large) {
      throw Unreadable(fmt::format("it has more than {} values, or more than {} MiB", kRowsLimit,
                                   kResultLimit_bytes >> 20U));
    }
    return table;
  }

 private:
  using Entries = std::vector<std::pair<Value, Value>>;

  struct Reply {
    Row values;  // nested ones are flattened
    bool is_error = false;
  };

  void send(const std::vector<std::string>& words) {
    std::string bytes = fmt::format("*{}\r\n", words.size());
    for (const std::string& word : words) {
      bytes += fmt::format("${}\r\n{}\r\n", word.size(), word);
    }
    wire_.send(bytes);
  }

  Reply receive() {
    Reply reply;
    for (std::size_t missing = 1; missing > 0; --missing) {
      const std::string line = wire_.take_line();
      const char type = line.empty() ? '_' : line.front();
      const std::string text = line.empty() ? "" : line.substr(1);
      std::size_t count = 0;
      std::from_chars(text.data(), std::to_address(text.end()), count);
      reply.is_error = reply.is_error || type == '-' || type == '!';
      if (type == '_' || line == "$-1" || line == "*-1") {
        reply.values.emplace_back();
      } else if (type == '$' || type == '=' || type == '!') {
        reply.values.emplace_back(wire_.take(count + 2).substr(0, count));
      } else if (type == '*' || type == '~' || type == '%') {
        missing += type == '%' ? 2 * count : count;
      } else {
        reply.values.emplace_back(text);
      }
    }
    return reply;
  }

  Row ask(const std::vector<std::string>& words) {
    send(words);
    Reply reply = receive();
    if (reply.is_error) {
      throw Unreadable(words.front() + ": " + reply.values.front().value_or(""));
    }
    return std::move(reply.values);
  }

  static Entries in_pairs(const Row& values) {
    Entries entries;
    for (std::size_t i = 0; i + 1 < values.size(); i += 2) {
      entries.emplace_back(values[i], values[i + 1]);
    }
    return entries;
  }

  // One entry at a time, because a flattened reply does not tell where an entry ends.
  Entries entries_of_stream(const std::string& key) {
    Entries entries;
    for (Row entry = ask({"XRANGE", key, "-", "+", "COUNT", "1"});
         !entry.empty() && entries.size() <= kRowsLimit;
         entry = ask({"XRANGE", key, "(" + entry.front().value_or(""), "+", "COUNT", "1"})) {
      std::string text;
      for (std::size_t i = 1; i < entry.size(); ++i) {
        text.append(i > 1 ? " " : "").append(entry[i].value_or(""));
      }
      entries.emplace_back(entry.front(), text);
    }
    return entries;
  }

  Entries entries_of(const std::string& key) {
    const Value type = ask({"TYPE", key}).at(0);
    if (type == "hash" || type == "zset") {
      return in_pairs(type == "hash" ? ask({"HGETALL", key})
                                     : ask({"ZRANGE", key, "0", "-1", "WITHSCORES"}));
    }
    if (type == "stream") {
      return entries_of_stream(key);
    }
    Entries entries;
    if (type == "set") {
      for (const Value& member : ask({"SMEMBERS", key})) {
        entries.emplace_back(member, Value());
      }
    } else if (type == "list") {
      for (const Value& entry : ask({"LRANGE", key, "0", "-1"})) {
        entries.emplace_back(std::to_string(entries.size()), entry);
      }
    } else if (type != "none") {  // a module's type has no value here
      entries.emplace_back("", type == "string" ? ask({"GET", key}).at(0) : Value());
    }
    return entries;
  }

  Wire wire_;
};

}  // namespace

// With the affinity NUMERIC, `value < 0` compares numbers.
std::unique_ptr<Database> open_redis(Wire wire, const std::optional<Login>& login) {
  RedisReader reader(std::move(wire));
  reader.begin(login);
  return sqlite_of(reader.read(),
                   "db INT, key TEXT, field TEXT, value NUMERIC, PRIMARY KEY (db, key, field)");
}

}  // namespace rows
