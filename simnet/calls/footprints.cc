#include "simnet/calls/footprints.h"

#include <algorithm>
#include <utility>

namespace calls {
namespace {

// A longer transaction counts as touching everything, so that the work stays linear.
constexpr std::size_t kMostPendingCalls = 512;

// Commands of Redis, each with a space before and after it.
constexpr std::string_view kRedisWithoutData =
    " AUTH CLIENT COMMAND ECHO HELLO INFO PING QUIT READONLY ROLE SCRIPT SELECT TIME ";
constexpr std::string_view kRedisReadingAnyKey =
    " DBSIZE EVAL_RO EVALSHA_RO FCALL_RO KEYS RANDOMKEY SCAN SINTERCARD SORT_RO ZDIFF ZINTER "
    "ZINTERCARD ZUNION ";
// A script may use keys that it does not declare. Of the others, redis_request() knows only one.
constexpr std::string_view kRedisWritingAnyKey =
    " BITOP EVAL EVALSHA FCALL GEORADIUS GEORADIUSBYMEMBER GEOSEARCHSTORE LCS MIGRATE SORT "
    "ZDIFFSTORE ZINTERSTORE ZUNIONSTORE ";

Footprint of_names(const Request& request, Protocol store, const std::string& prefix = "") {
  Footprint footprint;
  for (const std::string& name : request.reads) {
    footprint.push_back({store, prefix + name, Mode::read});
  }
  for (const std::string& name : request.writes) {
    footprint.push_back({store, prefix + name, Mode::write});
  }
  return footprint;
}

Footprint of_redis_command(const Request& request) {
  const std::string name = ' ' + request.operation.substr(0, request.operation.find(' ')) + ' ';
  const auto is_one_of = [&](std::string_view list) {
    return list.find(name) != std::string_view::npos;
  };
  if (is_one_of(kRedisWithoutData)) {
    return {};
  }
  if (is_one_of(kRedisReadingAnyKey)) {
    return {{Protocol::redis, "", Mode::read}};
  }
  const Footprint keys = of_names(request, Protocol::redis);
  const bool may_lack_keys = keys.empty() || request.parameters.size() + 1 >= kValuesLimit;
  return may_lack_keys || is_one_of(kRedisWritingAnyKey) ? Footprint{{Protocol::redis}} : keys;
}

// What the decoders call the messages that run no statement.
bool runs_no_statement(const Request& request) {
  const std::string& operation = request.operation;
  return operation == "connect" || operation.starts_with("prepare ") || operation == "ping" ||
         operation == "reset statement" || operation == "set option";
}

// "INSERT INTO orders VALUES ('ann')" after "SELECT ... FROM orders WHERE name = 'ann'" is taken
// to fill that column, within one transaction. A number could be equal by chance, and of two names
// either could be meant.
std::map<std::string, std::string> guess_columns(std::vector<Value> values,
                                                 std::map<std::string, std::string> latest_row) {
  std::erase_if(values, [](const Value& it) {
    return !it || it->find_first_not_of("0123456789") == std::string::npos;
  });
  std::erase_if(latest_row,
                [&](const auto& column) { return values != std::vector<Value>{column.second}; });
  return latest_row;
}

}  // namespace

const Footprint& Footprints::of(std::size_t call) {
  while (known_.size() <= call) {
    known_.push_back(work_out(known_.size()));
  }
  return known_[call];
}

const std::vector<StatementFootprint>& Footprints::statements_of(std::size_t call) {
  of(call);
  return statements_[call];
}

void Footprints::replace(std::size_t call, const Footprint& footprint) {
  known_.at(call) = statements_.at(call).front().footprint = footprint;
  std::map<std::size_t, Footprint>& pending = sessions_.at(calls_[call].connection).pending;
  const Footprint everything{{calls_[call].protocol}};  // it may stand for a long transaction
  if (const auto own = pending.find(call); own != pending.end() && own->second != everything) {
    own->second = footprint;
  }
}

Footprint Footprints::work_out(std::size_t index) {
  const Call& call = calls_[index];
  switch (call.protocol) {
    case Protocol::http:
      return of_http(index);
    case Protocol::postgres:
    case Protocol::mysql:
      return of_sql(index, sessions_[call.connection]);
    case Protocol::redis:
      return of_redis(call.request, index, sessions_[call.connection]);
    case Protocol::sqlite:
      return of_names(call.request, call.protocol, std::to_string(call.callee) + ":");
    case Protocol::unknown:
    case Protocol::rpc:
      break;
  }
  return {Touch()};
}

// Nothing tells which routes of a service share their data. At a provider, two new payments meet
// only if they have the same idempotency key.
Footprint Footprints::of_http(std::size_t index) const {
  const Call& call = calls_[index];
  Touch touch{Protocol::http, std::to_string(call.callee),
              call.request.only_reads() ? Mode::read : Mode::write};
  if (providers_.contains(call.callee) && call.request.operation == "POST /v1/payment_intents") {
    const std::string& key = call.request.idempotency_key;
    touch.row["payment"] = key.empty() ? "call " + std::to_string(index) : "key " + key;
  }
  return {touch};
}

Footprint Footprints::of_redis(const Request& request, std::size_t index, Session& session) {
  const std::string& command = request.operation;
  if (command == "MULTI") {
    session.is_in_transaction = true;
    return {};
  }
  if (command == "EXEC" || command == "DISCARD" ||
      (command == "UNWATCH" && !session.is_in_transaction)) {
    session.is_in_transaction = false;
    Footprint all;
    for (const auto& [call, footprint] : std::exchange(session.pending, {})) {
      add_touches(all, footprint);
    }
    return command == "EXEC" ? all : Footprint();
  }
  Footprint own = of_redis_command(request);
  if (session.is_in_transaction || command == "WATCH") {
    session.pending[index] = own;
  }
  return session.is_in_transaction ? Footprint() : own;
}

Footprint Footprints::of_sql(std::size_t index, Session& session) {
  const Call& call = calls_[index];
  std::erase_if(session.pending, [&](const auto& earlier) {
    const std::int64_t committed_us = calls_[earlier.first].committed_us;
    return committed_us != kNever && committed_us <= call.request_transfer.sent_us;
  });
  if (session.pending.size() > kMostPendingCalls) {
    session.pending = {{session.pending.rbegin()->first, {{call.protocol}}}};
  }
  if (runs_no_statement(call.request)) {
    const bool may_take_snapshot = counts_prepares_ && call.protocol == Protocol::postgres &&
                                   session.is_in_transaction && session.has_other_isolation &&
                                   !session.has_snapshot;
    return may_take_snapshot ? Footprint{{call.protocol, "", Mode::read}} : Footprint();
  }
  const Dialect dialect = call.protocol == Protocol::mysql ? Dialect::mysql : Dialect::postgres;
  Footprint all;
  for (const SqlEffect& effect : sql_effects(
           call.request, dialect, schema_ ? Functions::listed : Functions::may_do_anything)) {
    const Footprint own = of_statement(effect, call.protocol, session);
    add_touches(all, own);
    statements_[index].push_back(
        {.effect = effect,
         .footprint = own,
         .is_in_transaction = session.is_in_transaction || !session.commits_each_statement,
         .has_other_isolation = session.has_other_isolation});
    triggered_tables_.insert(effect.triggered_table);
    views_.insert(effect.view);
    if (effect.kind >= SqlEffect::Kind::read) {
      add_touches(session.pending[index], own);
    }
    // What is not understood may have ended the transaction.
    if (effect.kind == SqlEffect::Kind::anything) {
      session.has_snapshot = false;
    }
  }
  return all;
}

// In the other isolation levels, what a transaction has read decides whether it may commit.
Footprint Footprints::end_transaction(Session& session) {
  Footprint ended;
  for (const auto& [call, footprint] : std::exchange(session.pending, {})) {
    for (Touch touch : footprint) {
      const bool is_snapshot = touch.mode == Mode::read && touch.name.empty();
      if (touch.mode != Mode::read || (session.has_other_isolation && !is_snapshot)) {
        touch.mode = session.has_other_isolation ? Mode::write : Mode::commit;
        add_touches(ended, {touch});
      } else if (touch.locks_shared) {
        add_touches(ended, {touch});
      }
    }
  }
  session.is_in_transaction = session.has_snapshot = false;
  session.latest_rows.clear();
  return ended;
}

// `touch`: of each table that it names.
Footprint Footprints::guessed_touches(const SqlEffect& effect, Touch touch,
                                      Session& session) const {
  Footprint footprint;
  for (const std::string& table : effect.tables) {
    touch.name = table;
    if (!effect.values_by_place.empty()) {
      touch.row = guess_columns(effect.values_by_place, session.latest_rows[table]);
    } else if (!effect.row.empty() &&
               (session.is_in_transaction || !session.commits_each_statement)) {
      session.latest_rows[table] = effect.row;
    }
    footprint.push_back(touch);
    if (views_.contains(table) ||
        (effect.kind >= SqlEffect::Kind::insert && triggered_tables_.contains(table))) {
      footprint.push_back({touch.store, "", touch.mode});
    }
  }
  return footprint;
}

Footprint Footprints::of_statement(const SqlEffect& effect, Protocol store,
                                   Session& session) const {
  using enum SqlEffect::Kind;
  session.has_other_isolation = session.has_other_isolation || effect.changes_isolation;
  session.commits_each_statement = effect.sets_autocommit.value_or(session.commits_each_statement);
  // MySQL also commits when a transaction begins, and when autocommit is turned on.
  if (effect.kind == end || (effect.kind == begin && store == Protocol::mysql) ||
      effect.sets_autocommit == true) {
    Footprint ended = end_transaction(session);
    session.is_in_transaction = effect.kind == begin;
    return ended;
  }
  session.is_in_transaction = session.is_in_transaction || effect.kind == begin;
  if (effect.kind == nothing || effect.kind == begin || effect.kind == anything) {
    return effect.kind == anything ? Footprint{{store}} : Footprint();
  }
  const bool is_in_transaction = session.is_in_transaction || !session.commits_each_statement;
  Touch touch{.store = store,
              .mode = Mode::write,
              .row = effect.row,
              .inserts = effect.kind == insert,
              .meets_all_writers = effect.kind == remove || store == Protocol::mysql};
  const Mode write_mode =
      is_in_transaction && !session.has_other_isolation ? Mode::lock : Mode::write;
  // With SERIALIZABLE, MySQL locks what it reads.
  const Mode read_mode =
      session.has_other_isolation && store == Protocol::mysql ? Mode::lock : Mode::read;
  touch.mode = effect.kind == read ? read_mode : write_mode;
  Footprint footprint = schema_ ? touches_by_schema(*schema_, effect, touch, write_mode)
                                : guessed_touches(effect, touch, session);
  if (session.has_other_isolation) {
    for (Touch& each : footprint) {
      each.row.clear();
    }
  }
  // REPEATABLE READ, the default of MySQL, shows all tables as they were at the first read.
  const bool takes_snapshot =
      session.has_other_isolation || (store == Protocol::mysql && effect.kind == read);
  if (takes_snapshot && is_in_transaction && (store != Protocol::mysql || !footprint.empty()) &&
      !std::exchange(session.has_snapshot, true)) {
    footprint.push_back({store, "", Mode::read});
  }
  return footprint;
}

}  // namespace calls
