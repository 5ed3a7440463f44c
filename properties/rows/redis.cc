#include <algorithm>
#include <map>
#include <utility>

#include "properties/rows/clients.h"
#include "properties/rows/redis_patterns.h"
#include "properties/rows/sqlite.h"
#include "simnet/calls/protocols/resp.h"
#include "system/text/text.h"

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

  // `patterns`: of KEYS.
  Table read(const std::set<std::string>& patterns) {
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
      std::set<Value> found;
      for (const std::string& pattern : patterns) {
        std::ranges::move(ask({"KEYS", pattern}), std::inserter(found, found.end()));
      }
      Row keys(found.begin(), found.end());
      keys.resize(std::min(keys.size(), kRowsLimit + 1));
      add_keys(number, keys, filler);
    }
    if (table.is_incomplete) {
      throw QueryError(fmt::format("the keys of the query have more than {} values or {} MiB; "
                                   "choose fewer with a condition "
                                   "such as `key LIKE 'stock:%'`",
                                   kRowsLimit, kResultLimit_bytes >> 20U),
                       false);
    }
    return table;
  }

 private:
  using Entries = std::vector<std::pair<Value, Value>>;

  using Reply = calls::RespReader::Whole;

  void send(const std::vector<std::string>& words) {
    std::string bytes = fmt::format("*{}\r\n", words.size());
    for (const std::string& word : words) {
      bytes += fmt::format("${}\r\n{}\r\n", word.size(), word);
    }
    wire_.send(bytes);
  }

  Reply receive() {
    calls::RespReader reader(calls::RespReader::Keep::all);
    for (;;) {
      const std::optional<std::uint64_t> bytes = reader.string_bytes();
      try {
        reader.add(bytes ? wire_.take(*bytes) : wire_.take_line());
      } catch (const calls::Undecodable&) {
        throw Unreadable("its reply is not in the protocol of Redis");
      }
      if (std::optional<Reply> reply = reader.take()) {
        return std::move(*reply);
      }
    }
  }

  static Row values_of(Reply reply) {
    if (reply.is_error()) {
      throw Unreadable(reply.elements.front().value_or(""));
    }
    return std::move(reply.elements);
  }

  Row ask(const std::vector<std::string>& words) {
    send(words);
    return values_of(receive());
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

  // A type without a command here has no value.
  static std::vector<std::string> command_for(const Value& type, const std::string& key) {
    using Command = std::vector<std::string>;
    return type == "string" ? Command{"GET", key}
           : type == "hash" ? Command{"HGETALL", key}
           : type == "set"  ? Command{"SMEMBERS", key}
           : type == "list" ? Command{"LRANGE", key, "0", "-1"}
           : type == "zset" ? Command{"ZRANGE", key, "0", "-1", "WITHSCORES"}
                            : Command{"PING"};
  }

  static Entries entries_in(const Value& type, const Row& values) {
    if (type == "hash" || type == "zset") {
      return in_pairs(values);
    }
    Entries entries;
    for (const Value& value : type == "none" || type == "stream" ? Row() : values) {
      if (type == "set") {
        entries.emplace_back(value, Value());
      } else {
        entries.emplace_back(type == "list" ? std::to_string(entries.size()) : "",
                             type == "list" || type == "string" ? value : Value());
      }
    }
    return entries;
  }

  // In pipelines, because keys expire while time passes.
  void add_keys(const std::string& number, const Row& keys, TableFiller& filler) {
    for (const Value& key : keys) {
      send({"TYPE", key.value_or("")});
    }
    Row types;
    while (types.size() < keys.size()) {
      types.push_back(values_of(receive()).at(0));
    }
    for (std::size_t i = 0; i < keys.size(); ++i) {
      send(command_for(types[i], keys[i].value_or("")));
    }
    std::vector<Entries> all;
    for (const Value& type : types) {
      all.push_back(entries_in(type, values_of(receive())));
    }
    for (std::size_t i = 0; i < keys.size(); ++i) {
      if (types[i] == "stream") {
        all[i] = entries_of_stream(keys[i].value_or(""));
      }
      for (auto& [field, value] : all[i]) {
        filler.add({number, keys[i], std::move(field), std::move(value)});
      }
    }
  }

  Wire wire_;
};

// Each query runs on a copy of the keys that it can see.
class RedisSession final : public Database {
 public:
  RedisSession(Wire wire, const std::optional<Login>& login) : reader_(std::move(wire)) {
    reader_.begin(login);
  }

  Engine engine() const override { return Engine::sqlite; }

  // With the affinity NUMERIC, `value < 0` compares numbers.
  Table query(const std::string& sql) override {
    const std::set<std::string> patterns = redis_patterns_of(sql);
    std::unique_ptr<Database>& copy = copies_[patterns];
    if (!copy) {
      copy = sqlite_of(reader_.read(patterns),
                       "db INT, key TEXT, field TEXT, value NUMERIC, PRIMARY KEY (db, key, field)");
    }
    return copy->query(sql);
  }

 private:
  RedisReader reader_;
  std::map<std::set<std::string>, std::unique_ptr<Database>> copies_;
};

}  // namespace

std::unique_ptr<Database> open_redis(Wire wire, const std::optional<Login>& login) {
  return std::make_unique<RedisSession>(std::move(wire), login);
}

}  // namespace rows
