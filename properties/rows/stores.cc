#include "properties/rows/stores.h"

#include <algorithm>
#include <array>
#include <map>
#include <ranges>
#include <tuple>

#include "properties/rows/clients.h"
#include "properties/rows/sqlite.h"
#include "simnet/calls/bytes.h"

namespace rows {
namespace {

using calls::Call;
using calls::Protocol;

// What the calls of one connection have shown.
struct SeenConnection {
  const Call* first = nullptr;
  Login login;
  bool is_logged_in = false;
  bool is_idle = true;
  std::size_t latest_call = 0;
  std::optional<std::size_t> latest_write;
};

// Only a single statement without bound values can be sent again.
bool sets_search_path(const calls::Request& request) {
  const std::string start = calls::lower_case(request.text.substr(0, 40));
  constexpr std::array kStarts{"set search_path", "set session search_path", "set schema "};
  return std::ranges::any_of(kStarts, [&](const char* it) { return start.starts_with(it); }) &&
         request.text.find(';') >= request.text.find_last_not_of(" \n");
}

void note_login(const Call& call, Login& login) {
  const calls::Request& request = call.request;
  const std::vector<calls::Parameter>& given = request.parameters;
  if (call.protocol == Protocol::redis) {
    const auto auth = request.operation == "AUTH"
                          ? given.begin()
                          : std::ranges::find_if(given, [&](const calls::Parameter& it) {
                              return request.operation == "HELLO" &&
                                     calls::upper_case(it.value.value_or("")) == "AUTH";
                            });
    const std::span rest(auth == given.end() || request.operation == "AUTH" ? auth : auth + 1,
                         given.end());
    if (!rest.empty()) {
      login = {.user = rest.size() > 1 ? rest[0].value.value_or("") : "",
               .password = rest[rest.size() > 1 ? 1 : 0].value.value_or("")};
    }
  } else if (request.operation == "connect") {
    for (const calls::Parameter& it : given) {
      const bool is_setting = it.name == "options" || it.name == "search_path";
      (is_setting          ? login.parameters[it.name]
       : it.name == "user" ? login.user
                           : login.database) = it.value.value_or("");
    }
    if (call.protocol == Protocol::postgres && login.database.empty()) {
      login.database = login.user;
    }
  } else if (calls::lower_case(request.text.substr(0, 4)) == "use ") {
    login.database = request.text.substr(4);
    std::erase_if(login.database, [](char c) { return c == '`' || c == ';'; });
  } else if (call.protocol == Protocol::postgres && sets_search_path(request)) {
    std::erase(login.settings, request.text);
    login.settings.push_back(request.text);
  }
}

std::vector<SeenConnection> connections_in(const std::vector<Call>& calls) {
  std::map<std::uint64_t, SeenConnection> by_end;
  for (std::size_t i = 0; i < calls.size(); ++i) {
    const Call& call = calls[i];
    if (!call.is_to_database() && !by_end.contains(call.connection)) {
      continue;
    }
    SeenConnection& seen = by_end[call.connection];
    seen.first = seen.first == nullptr ? &call : seen.first;
    seen.latest_call = i;
    seen.is_idle = seen.is_idle && call.is_to_database() && call.answer;
    // Redis has no login that would come before the first write.
    if (call.answer ? call.is_to_database() && !call.answer->has_failed
                    : call.protocol == Protocol::redis) {
      note_login(call, seen.login);
      seen.is_logged_in = true;
      seen.latest_write = call.request.writes.empty() ? seen.latest_write : i;
    }
  }
  std::vector<SeenConnection> all;
  for (const auto& [end, seen] : by_end) {
    if (seen.is_logged_in) {
      all.push_back(seen);
    }
  }
  std::ranges::sort(all, std::greater(), [](const SeenConnection& it) {
    return std::pair(it.latest_write, it.latest_call);
  });
  return all;
}

std::vector<Store> find_servers(const std::vector<Call>& calls) {
  const std::vector<SeenConnection> connections = connections_in(calls);
  const auto is_proxy = [&](const Call& to) {
    return std::ranges::any_of(connections, [&](const SeenConnection& it) {
      return it.latest_write && it.first->caller == to.callee && it.first->protocol == to.protocol;
    });
  };
  std::vector<Store> stores;
  for (const SeenConnection& seen : connections) {
    const Call& call = *seen.first;
    const std::string& database = seen.login.database;
    auto store = std::ranges::find_if(stores, [&](const Store& it) {
      return it.host == call.callee && it.port == call.port && it.database == database &&
             it.login.user == seen.login.user;
    });
    if (store == stores.end()) {
      if (is_proxy(call)) {
        continue;
      }
      store = stores.insert(stores.end(), {.host = call.callee,
                                           .protocol = call.protocol,
                                           .database = database,
                                           .port = call.port,
                                           .client = call.caller,
                                           .login = seen.login,
                                           .is_written = seen.latest_write.has_value()});
    }
    if (seen.is_idle) {
      store->idle_connections.push_back(call.connection);
    }
  }
  return stores;
}

// A file in a shared volume is found once.
void add_files(simnet::World& world, const std::set<simnet::HostId>& skipped,
               std::vector<Store>& stores) {
  std::set<const simnet::FileImage*> known;
  for (const auto& host : world.hosts()) {
    const simnet::Disk* const disk = host->used_disk();
    if (disk == nullptr || skipped.contains(host->id())) {
      continue;
    }
    for (const std::string& file : sqlite_files(*disk)) {
      if (known.insert(disk->image(file)).second) {
        stores.push_back({.host = host->id(),
                          .protocol = Protocol::sqlite,
                          .database = file,
                          .is_written = true});
      }
    }
  }
}

std::unique_ptr<Database> open_server(Protocol protocol, Wire wire,
                                      const std::optional<Login>& login) {
  const auto open = protocol == Protocol::postgres ? open_postgres
                    : protocol == Protocol::mysql  ? open_mysql
                                                   : open_redis;
  return open(std::move(wire), login);
}

// A server may let in only some addresses.
simnet::Host& host_to_call_from(simnet::World& world, const Store& store) {
  simnet::Host& client = world.host(store.client);
  return client.tcp().powered() ? client : world.host(store.host);
}

}  // namespace

std::string Store::name(simnet::World& world) const {
  return world.host(host).name() + (database.empty() || !is_server() ? "" : "/") + database;
}

std::vector<Store> find_stores(simnet::World& world, const std::vector<Call>& calls,
                               const std::set<simnet::HostId>& skipped) {
  std::vector<Store> stores = find_servers(calls);
  add_files(world, skipped, stores);
  std::ranges::stable_sort(stores, {}, [](const Store& it) {
    return std::tuple(!it.is_written, it.protocol == Protocol::redis, !it.is_server());
  });
  return stores;
}

std::unique_ptr<Database> open(simnet::World& world, const Store& store,
                               const std::vector<std::string>& passwords) {
  simnet::Host& server = world.host(store.host);
  set_sqlite_time(world.date() + world.now().time_since_epoch() +
                  server.clock().wall_offset(world.now()));
  if (!store.is_server()) {
    return open_sqlite(*server.used_disk(), store.database);
  }
  for (const simnet::EndId end : store.idle_connections) {
    try {
      return open_server(store.protocol, Wire::take_over(world, end), std::nullopt);
    } catch (const Unreadable&) {
      continue;
    }
  }
  Login login = store.login;
  for (std::size_t next = 0;; login.password = passwords[next++]) {
    Wire wire = Wire::connect(host_to_call_from(world, store), server, store.port);
    try {
      return open_server(store.protocol, std::move(wire), login);
    } catch (const Unreadable& refusal) {
      if (store.protocol == Protocol::redis) {  // whose password the calls have shown
        throw;
      }
      if (next == passwords.size()) {
        if (dynamic_cast<const Unavailable*>(&refusal) != nullptr) {
          throw;
        }
        throw Unreadable(std::string("no connection to it is idle, and a new login fails with each "
                                     "password of the project: ") +
                         refusal.what());
      }
    }
  }
}

}  // namespace rows
