#include "traces/compose/checks/reader.h"

#include <algorithm>
#include <exception>
#include <memory>
#include <utility>

#include "properties/rows/catalog.h"
#include "properties/rows/clients.h"
#include "properties/rows/schema.h"
#include "simnet/calls/sql.h"
#include "simnet/calls/sql_effects.h"
#include "system/text/text.h"
#include "traces/compose/checks/branch.h"

namespace compose {
namespace {

using ReplyStatus = QueryReply::Status;
using ProvidedTables = std::function<rows::ProvidedTable(const std::string& name)>;

// Opened when it is first needed.
class Session {
 public:
  Session(simnet::World& world, rows::Store store, const Words& passwords)
      : world_(&world), store_(std::move(store)), passwords_(&passwords) {}

  const rows::Store& store() const { return store_; }

  QueryReply reply_to(const RowQuery& query, const ProvidedTables& provided) {
    QueryReply reply{.status = ReplyStatus::answered, .store = store_.name(*world_)};
    try {
      reply.table =
          query.sql.empty()
              ? read_table(query.name)
              : database().query(with_provided_tables(query.sql, database().engine(), provided));
    } catch (const rows::QueryError& error) {
      reply.status = error.is_missing_table ? ReplyStatus::lacks_table : ReplyStatus::refused;
      reply.error = error.what();
    } catch (const rows::Unreadable& error) {
      const bool is_unavailable = dynamic_cast<const rows::Unavailable*>(&error) != nullptr;
      reply.status = is_unavailable ? ReplyStatus::unavailable : ReplyStatus::unreadable;
      reply.error = error.what();
      failure_ = std::current_exception();
    }
    return reply;
  }

 private:
  rows::Database& database() {
    if (failure_) {
      std::rethrow_exception(failure_);
    }
    if (!database_) {
      database_ = rows::open(*world_, store_, *passwords_);
    }
    return *database_;
  }

  rows::Table read_table(const std::string& name) {
    if (catalog_.empty()) {
      catalog_ = read_catalog(database());
    }
    const rows::Table* const found = find_table(catalog_, name);
    if (found == nullptr) {
      Words names;
      std::ranges::transform(catalog_, std::back_inserter(names), &rows::Table::name);
      throw rows::QueryError(
          fmt::format("there is no table {}; expected one of {}", name, fmt::join(names, ", ")),
          true);
    }
    rows::Table table = *found;
    read_rows(database(), table);
    return table;
  }

  simnet::World* world_;
  rows::Store store_;
  const Words* passwords_;
  std::unique_ptr<rows::Database> database_;
  rows::Tables catalog_;
  std::exception_ptr failure_;
};

// The first error is the one of the most likely database. One that nobody writes to may be a
// replica, so it is asked last, and only its answer counts.
QueryReply first_reply(const std::vector<Session*>& sessions, const RowQuery& query,
                       const ProvidedTables& provided) {
  QueryReply first{.status = ReplyStatus::no_database,
                   .error = fmt::format(
                       "no program has used {}. It must be PostgreSQL, MariaDB, MySQL or Redis on "
                       "another machine and without TLS, or SQLite",
                       query.database.empty() ? "a database" : "a database on " + query.database)};
  for (Session* const session : sessions) {
    const bool is_answered = first.status == ReplyStatus::answered;
    const bool is_written = session->store().is_written;
    if (is_answered && (!is_written || tables_of(query).empty())) {
      break;
    }
    QueryReply reply = session->reply_to(query, provided);
    if (is_answered) {
      if (reply.status == ReplyStatus::answered && reply.store != first.store) {
        first.other_store = reply.store;
      }
    } else if (first.store.empty() || reply.status == ReplyStatus::answered ||
               (is_written && first.status == ReplyStatus::lacks_table &&
                reply.status != ReplyStatus::lacks_table)) {
      first = std::move(reply);
    }
    if (first.status != ReplyStatus::answered && first.status != ReplyStatus::lacks_table) {
      break;
    }
  }
  return first;
}

// One table that is refused, as for lack of a privilege, must not hide the others.
rows::Table with_rows(rows::Database& database, rows::Table table) {
  try {
    read_rows(database, table);
  } catch (const rows::QueryError& error) {
    if (error.is_missing_table) {
      throw;
    }
    table.is_incomplete = true;
  }
  return table;
}

void redact(const traces::Redactor& redactor, rows::Table& table) {
  for (rows::Row& row : table.rows) {
    for (rows::Value& value : row) {
      if (value) {
        value = redactor.redacted(*value);
      }
    }
  }
}

}  // namespace

std::set<std::string> tables_of(const RowQuery& query) {
  if (query.sql.empty()) {
    return {query.name};
  }
  const bool is_of_mysql = query.sql.find('`') != std::string::npos;
  std::set<std::string> names =
      calls::analyse(query.sql, is_of_mysql ? calls::Dialect::mysql : calls::Dialect::postgres)
          .request.reads;
  for (const std::string& provided : provided_tables_of(query)) {
    names.erase(provided);
  }
  return names;
}

std::set<std::string> provided_tables_of(const RowQuery& query) {
  const bool is_of_mysql = query.sql.find('`') != std::string::npos;
  return rows::provided_tables_in(query.sql,
                                  is_of_mysql ? rows::Engine::mysql : rows::Engine::postgres);
}

bool is_constant(const RowQuery& query) {
  const calls::Request request{.operation = {}, .text = query.sql};
  return tables_of(query).empty() && provided_tables_of(query).empty() &&
         std::ranges::count(sql_effects(request, calls::Dialect::postgres),
                            calls::SqlEffect::Kind::anything, &calls::SqlEffect::kind) == 0;
}

bool may_read_any_table(const RowQuery& query) {
  const calls::Request request{.operation = {}, .text = query.sql};
  return !query.sql.empty() &&
         (tables_of(query).empty() ||
          std::ranges::count(sql_effects(request, calls::Dialect::postgres),
                             calls::SqlEffect::Kind::anything, &calls::SqlEffect::kind) > 0);
}

Reader::Reader(trial::Run& run, const Project& project, const BankRecords& records,
               const ClientRequests& requests, const trial::Facilities& facilities)
    : world_(run.world()),
      redactor_(run.redactor()),
      project_(project),
      records_(records),
      requests_(requests),
      facilities_(facilities) {
  for (const Service& service : project.services) {
    for (const std::string& machine : service.is_bank ? service.machines : Words()) {
      banks_.insert(world_.find(machine)->id());
    }
  }
}

std::vector<rows::Store> Reader::stores() const {
  return rows::find_stores(world_, facilities_.watch.live().calls(), banks_);
}

faults::Json Reader::in_copy(const std::vector<rows::Store>& stores,
                             const std::function<faults::Json()>& work) {
  std::set<simnet::HostId> servers;
  for (const rows::Store& store : stores) {
    if (store.is_server()) {
      servers.insert(store.host);
    }
  }
  if (servers.empty()) {
    return work();
  }
  try {
    return rows::in_branch(world_, servers, [&] {
      facilities_.detach();
      return work();
    });
  } catch (const rows::TooSlow&) {
    throw;
  } catch (const rows::Unreadable& error) {
    host_error_ = error.what();
    throw;
  }
}

rows::ProvidedTable Reader::provided_table(const std::string& name) const {
  return name == rows::kRequestsTable ? requests_.table()
                                      : records_.table_of(name == rows::kRefundsTable);
}

bool Reader::may_answer(const rows::Store& store, const RowQuery& query) const {
  const auto service = std::ranges::find(project_.services, query.database, &Service::name);
  const std::string& machine = world_.host(store.host).name();
  const bool is_named =
      query.database.empty() || query.database == machine || query.database == store.name(world_) ||
      (service != project_.services.end() && std::ranges::count(service->machines, machine) > 0);
  const std::set<std::string> tables = tables_of(query);
  const bool is_redis = store.protocol == calls::Protocol::redis;
  return is_named && (tables.empty() || tables.contains(rows::kRedisTable) == is_redis);
}

// A replica is only copied if no other database has the tables.
// A query that has been too slow is not run again.
std::vector<QueryReply> Reader::ask(const std::vector<RowQuery>& queries) {
  const auto is_slow = [this](const RowQuery& it) { return too_slow_.contains(it.name); };
  if (std::ranges::none_of(queries, is_slow)) {
    try {
      return ask_together(queries);
    } catch (const rows::TooSlow& error) {
      if (queries.size() == 1) {
        too_slow_[queries.front().name] = error.what();
      }
    }
  }
  std::vector<QueryReply> replies;
  replies.reserve(queries.size());
  for (const RowQuery& query : queries) {
    replies.push_back(is_slow(query) ? QueryReply{.error = too_slow_.at(query.name)}
                                     : ask({query}).front());
  }
  return replies;
}

std::vector<QueryReply> Reader::ask_together(const std::vector<RowQuery>& queries) {
  const std::vector<rows::Store> all = stores();
  std::vector<QueryReply> replies(queries.size());
  for (const bool asks_all : {false, true}) {
    std::vector<rows::Store> chosen;
    for (const rows::Store& store : all) {
      const auto is_for = [&](const RowQuery& query) {
        const auto may = [&](const rows::Store& it) { return may_answer(it, query); };
        return may(store) && (asks_all || (store.is_written && !tables_of(query).empty()) ||
                              &*std::ranges::find_if(all, may) == &store);
      };
      if (std::ranges::any_of(queries, is_for)) {
        chosen.push_back(store);
      }
    }
    const auto work = [&] {
      std::vector<Session> sessions;
      sessions.reserve(chosen.size());
      for (const rows::Store& store : chosen) {
        sessions.emplace_back(world_, store, project_.passwords);
      }
      return traces::json_list(queries, [&](const RowQuery& query) {
        std::vector<Session*> own;
        for (Session& session : sessions) {
          if (may_answer(session.store(), query)) {
            own.push_back(&session);
          }
        }
        QueryReply it = first_reply(own, query, std::bind_front(&Reader::provided_table, this));
        redact(redactor_, it.table);
        return faults::Json::array(
            {it.status, it.store, it.error, to_json(rows::Tables{it.table}), it.other_store});
      });
    };
    try {
      std::ranges::transform(in_copy(chosen, work), replies.begin(), [](const faults::Json& it) {
        return QueryReply{.status = it.at(0),
                          .store = it.at(1),
                          .error = it.at(2),
                          .table = rows::tables_from(it.at(3)).at(0),
                          .other_store = it.at(4)};
      });
    } catch (const rows::TooSlow&) {
      throw;
    } catch (const rows::Unreadable& error) {
      replies.assign(queries.size(), {.error = error.what()});
    }
    if (std::ranges::count(replies, ReplyStatus::lacks_table, &QueryReply::status) == 0) {
      break;
    }
  }
  return replies;
}

// A catalog is read again unless the commit is one of known tables.
std::map<std::string, rows::Tables> Reader::read(const std::vector<rows::Store>& stores,
                                                 const std::set<std::string>& written) {
  const auto read_one = [&](const rows::Store& store) -> faults::Json {
    try {
      const std::unique_ptr<rows::Database> database = open(world_, store, project_.passwords);
      const auto known = catalogs_.find({store.host, store.database});
      const bool is_known = known != catalogs_.end() && !written.empty() &&
                            std::ranges::all_of(written, [&](const std::string& name) {
                              return find_table(known->second, name) != nullptr;
                            });
      const rows::Tables catalog = is_known ? known->second : read_catalog(*database);
      rows::Tables tables;
      for (const rows::Table& table : catalog) {
        if (written.empty() || may_change(catalog, written, {table.name})) {
          redact(redactor_, tables.emplace_back(with_rows(*database, table)));
        }
      }
      return faults::Json::array({to_json(tables), is_known ? faults::Json() : to_json(catalog)});
    } catch (const std::runtime_error&) {
      return {};
    }
  };
  std::map<std::string, rows::Tables> found;
  faults::Json all;
  try {
    all = in_copy(stores, [&] { return traces::json_list(stores, read_one); });
  } catch (const rows::Unreadable&) {
    return found;
  }
  for (std::size_t i = 0; i < stores.size(); ++i) {
    if (all.at(i).is_null()) {
      continue;
    }
    found[stores[i].name(world_)] = rows::tables_from(all.at(i).at(0));
    if (const faults::Json& catalog = all.at(i).at(1); !catalog.is_null()) {
      catalogs_[{stores[i].host, stores[i].database}] = rows::tables_from(catalog);
    }
  }
  return found;
}

rows::Tables Reader::read_schema_facts() {
  std::vector<rows::Store> servers = stores();
  std::erase_if(servers, [](const rows::Store& it) {
    return it.protocol != calls::Protocol::postgres && it.protocol != calls::Protocol::mysql;
  });
  const auto read_all = [&] {
    rows::Tables facts;
    for (const rows::Store& store : servers) {
      try {
        facts.push_back(rows::read_schema_facts(*open(world_, store, project_.passwords)));
      } catch (const std::runtime_error&) {
        if (store.is_written) {  // its functions would be taken for harmless ones
          return to_json(rows::Tables());
        }
      }
    }
    return to_json(facts);
  };
  try {
    return rows::tables_from(in_copy(servers, read_all));
  } catch (const rows::Unreadable&) {
    return {};
  }
}

const rows::Tables* Reader::catalog_of(simnet::HostId machine) const {
  const auto found = catalogs_.lower_bound({machine, ""});
  return found != catalogs_.end() && found->first.first == machine ? &found->second : nullptr;
}

}  // namespace compose
