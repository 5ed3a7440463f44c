#include "simnet/calls/protocols/redis_commands.h"

#include <algorithm>
#include <charconv>
#include <span>

#include "simnet/calls/bytes.h"

namespace calls {
namespace {

// Lists of commands, each with a space before and after it.
constexpr std::string_view kWithSubcommand =
    " ACL CLIENT CLUSTER COMMAND CONFIG DEBUG FUNCTION LATENCY MEMORY MODULE OBJECT PUBSUB SCRIPT "
    "SENTINEL SLOWLOG XGROUP XINFO ";
constexpr std::string_view kWithoutKeys =
    " AUTH BGREWRITEAOF BGSAVE DBSIZE DISCARD ECHO EXEC FAILOVER FLUSHALL FLUSHDB HELLO INFO KEYS "
    "MONITOR MULTI PING PSUBSCRIBE PSYNC PUBLISH PUNSUBSCRIBE QUIT READONLY REPLCONF REPLICAOF "
    "RESET ROLE SAVE SCAN SELECT SHUTDOWN SLAVEOF SPUBLISH SSUBSCRIBE SUBSCRIBE SWAPDB SYNC TIME "
    "UNSUBSCRIBE UNWATCH WAIT WAITAOF ";
constexpr std::string_view kReading =
    " BITCOUNT BITPOS DUMP EVAL_RO EVALSHA_RO EXISTS EXPIRETIME FCALL_RO GEODIST GEOPOS GEOSEARCH "
    "GET GETBIT GETRANGE HEXISTS HGET HGETALL HKEYS HLEN HMGET HRANDFIELD HSCAN HSTRLEN HVALS "
    "LINDEX LLEN LPOS LRANGE MGET OBJECT PFCOUNT PTTL SCARD SDIFF SINTER SISMEMBER SMEMBERS "
    "SMISMEMBER SRANDMEMBER SSCAN STRLEN SUNION TTL TYPE WATCH XINFO XLEN XPENDING XRANGE XREAD "
    "XREVRANGE ZCARD ZCOUNT ZLEXCOUNT ZMSCORE ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANK "
    "ZREVRANGE ZREVRANGEBYLEX ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ";
constexpr std::string_view kAllAreKeys =
    " DEL EXISTS MGET PFCOUNT PFMERGE SDIFF SDIFFSTORE SINTER SINTERSTORE SUNION SUNIONSTORE TOUCH "
    "UNLINK WATCH ";
constexpr std::string_view kAllButLastAreKeys = " BLPOP BRPOP BZPOPMAX BZPOPMIN ";
constexpr std::string_view kTwoKeys =
    " BLMOVE BRPOPLPUSH COPY LMOVE RENAME RENAMENX RPOPLPUSH SMOVE ZRANGESTORE ";
constexpr std::string_view kCountIsFirst = " LMPOP ZMPOP ";
constexpr std::string_view kCountIsSecond =
    " BLMPOP BZMPOP EVAL EVAL_RO EVALSHA EVALSHA_RO FCALL FCALL_RO ";

using Arguments = std::span<const std::string>;

bool is_in(std::string_view list, const std::string& name) {
  return name.find(' ') == std::string::npos &&
         list.find(' ' + name + ' ') != std::string_view::npos;
}

Arguments part_of(Arguments all, std::size_t first, std::size_t count) {
  const Arguments rest = all.subspan(std::min(first, all.size()));
  return rest.first(std::min(count, rest.size()));
}

Arguments counted_keys(Arguments arguments, std::size_t count_at) {
  std::size_t count = 0;
  for (const std::string& text : part_of(arguments, count_at, 1)) {
    std::from_chars(text.data(), text.data() + text.size(), count);
  }
  return part_of(arguments, count_at + 1, count);
}

// After STREAMS come the keys, and then an id for each.
Arguments stream_keys(Arguments arguments) {
  const auto streams = std::ranges::find(arguments, "STREAMS", upper_case);
  const Arguments rest = part_of(Arguments(streams, arguments.end()), 1, kNone);
  return rest.first(rest.size() / 2);
}

// For MSET, with the value after each key.
Arguments keys_of(const std::string& name, Arguments arguments) {
  if (is_in(kWithSubcommand, name)) {
    return is_in(" OBJECT XGROUP XINFO ", name) ? part_of(arguments, 0, 1) : Arguments();
  }
  if (is_in(kWithoutKeys, name) || arguments.empty()) {
    return {};
  }
  if (is_in(kAllAreKeys, name) || name.starts_with("MSET")) {
    return arguments;
  }
  if (is_in(kAllButLastAreKeys, name)) {
    return arguments.first(arguments.size() - 1);
  }
  if (is_in(kCountIsFirst, name) || is_in(kCountIsSecond, name)) {
    return counted_keys(arguments, is_in(kCountIsFirst, name) ? 0 : 1);
  }
  if (name.starts_with("XREAD")) {
    return stream_keys(arguments);
  }
  return part_of(arguments, 0, is_in(kTwoKeys, name) ? 2 : 1);
}

}  // namespace

Request redis_request(const Row& words) {
  std::vector<std::string> texts;
  for (const Value& word : words) {
    texts.push_back(word.value_or(""));
  }
  const std::string name = texts.empty() ? "" : upper_case(texts.front());
  Request request{.operation = name};
  Arguments arguments = part_of(texts, 1, kNone);
  if (is_in(kWithSubcommand, name) && !arguments.empty()) {
    request.operation += ' ' + upper_case(arguments.front());
    arguments = arguments.subspan(1);
  }
  request.text = request.operation;
  for (const std::string& argument : arguments) {
    keep(request.parameters, {"", argument});
  }
  const Arguments keys = keys_of(name, arguments);
  for (std::size_t i = 0; i < keys.size(); i += name.starts_with("MSET") ? 2 : 1) {
    keep(is_in(kReading, name) ? request.reads : request.writes, keys[i]);
  }
  return request;
}

bool is_refused_redis_write(const Call& call) {
  if (call.protocol != Protocol::redis || !call.answer) {
    return false;
  }
  const auto answers = [&](const Value& value) {
    return call.answer->rows == std::vector<Row>{{value}};
  };
  const auto asks_for_old_value = [](const Parameter& it) {
    return upper_case(it.value.value_or("")) == "GET";
  };
  if (call.request.operation == "SET") {
    return answers(std::nullopt) &&
           std::ranges::none_of(call.request.parameters, asks_for_old_value);
  }
  return is_in(" HSETNX MSETNX SETNX ", call.request.operation) && answers("0");
}

}  // namespace calls
