// Reads the databases of a project at the present moment of a run, without disturbing it. The
// secrets in their values are replaced at once, because a value may later be cut or masked.
//
// REQUIRES everywhere: no event is under way.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "properties/rows/stores.h"
#include "traces/compose/checks/bank_records.h"
#include "traces/compose/checks/client_requests.h"
#include "traces/compose/project/project.h"
#include "traces/trial/engine/program_scene.h"

namespace compose {

struct QueryReply {
  enum class Status : std::uint8_t {
    answered,
    refused,
    lacks_table,
    unreadable,   // as rows::Unreadable
    unavailable,  // as rows::Unavailable
    no_database,  // that fits the query
  };

  Status status = Status::unreadable;
  std::string store = {};  // its name; empty: there is none
  std::string error = {};  // it may contain secrets
  rows::Table table = {};
  std::string other_store = {};  // that is written to, and has the tables too; empty: none
};

class Reader {
 public:
  // Ownership: all outlive it.
  Reader(trial::Run& run, const Project& project, const BankRecords& records,
         const ClientRequests& requests, const trial::Facilities& facilities);

  // Each goes to the first database that has its tables, in the order of rows::find_stores().
  std::vector<QueryReply> ask(const std::vector<RowQuery>& queries);

  std::vector<rows::Store> stores() const;
  // By rows::Store::name(). A store that cannot be read is left out. `written`: unless it is empty,
  // only the tables that a write to these can change.
  std::map<std::string, rows::Tables> read(const std::vector<rows::Store>& stores,
                                           const std::set<std::string>& written);
  // Of each server of SQL (rows/schema.h). Empty if one that is written to cannot be read.
  rows::Tables read_schema_facts();
  // Null: read() has not seen that machine.
  const rows::Tables* catalog_of(simnet::HostId machine) const;

  const std::set<simnet::HostId>& banks() const { return banks_; }
  // Why a copy of the run could not be made, if that has ever happened.
  const std::string& host_error() const { return host_error_; }

 private:
  faults::Json in_copy(const std::vector<rows::Store>& stores,
                       const std::function<faults::Json()>& work);
  rows::ProvidedTable provided_table(const std::string& name) const;
  bool may_answer(const rows::Store& store, const RowQuery& query) const;
  // Errors: rows::TooSlow.
  std::vector<QueryReply> ask_together(const std::vector<RowQuery>& queries);

  simnet::World& world_;
  const traces::Redactor& redactor_;
  const Project& project_;
  const BankRecords& records_;
  const ClientRequests& requests_;
  const trial::Facilities& facilities_;
  std::map<std::string, std::string> too_slow_;  // the errors, by the names of the queries
  std::set<simnet::HostId> banks_;
  std::string host_error_;
  std::map<std::pair<simnet::HostId, std::string>, rows::Tables> catalogs_;  // with the database
};

// The tables that a query names, without those that the simulator provides.
std::set<std::string> tables_of(const RowQuery& query);
std::set<std::string> provided_tables_of(const RowQuery& query);
// Whether its result is the same in every run, as that of `SELECT 1 WHERE false`.
bool is_constant(const RowQuery& query);
// For instance through a function.
bool may_read_any_table(const RowQuery& query);

}  // namespace compose
