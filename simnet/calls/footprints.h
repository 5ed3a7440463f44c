// The footprint of each call of a run. That of a COMMIT or an EXEC depends on the earlier calls of
// its connection, but none depends on its own answer, so it is known before the call takes effect.
//
// Without a schema, a trigger or view is known only if the run creates it over the network. It may
// then touch any table.
//
// Assumptions: tables are transactional, and have the default isolation level of their database
// unless a statement names another. Tables of equal name are one, also on different servers,
// because one may replicate the other.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <set>

#include "simnet/calls/schema.h"

namespace calls {

// One statement of SQL in a call.
struct StatementFootprint {
  SqlEffect effect;
  Footprint footprint;
  bool is_in_transaction = false;    // afterwards, because of BEGIN or without autocommit
  bool has_other_isolation = false;  // as SqlEffect::changes_isolation
};

class Footprints {
 public:
  // `providers`: the hosts that take payments, with Stripe's API. Ownership: `calls` outlives it,
  // and may grow.
  explicit Footprints(const std::vector<Call>& calls, std::set<std::uint32_t> providers = {},
                      std::shared_ptr<const Schema> schema = {})
      : calls_(calls), providers_(std::move(providers)), schema_(std::move(schema)) {}

  // PostgreSQL may take the snapshot of a transaction when its first statement is prepared. From
  // now on such a call reads all tables. The orders of release b3eeac86 have no step for it.
  void count_snapshots_of_prepares() { counts_prepares_ = true; }

  // The result is valid as long as this object.
  const Footprint& of(std::size_t call);
  // Empty for a call that runs no statement of SQL. The result is valid as long as this object.
  const std::vector<StatementFootprint>& statements_of(std::size_t call);
  // For a call with a single statement. The end of its transaction follows suit, unless that has
  // been worked out already.
  void replace(std::size_t call, const Footprint& footprint);

 private:
  struct Session {
    // What the open transaction has touched, by call. Redis: what it watches and has queued.
    std::map<std::size_t, Footprint> pending;
    std::map<std::string, std::map<std::string, std::string>> latest_rows;  // by table
    bool is_in_transaction = false;
    bool commits_each_statement = true;
    bool has_snapshot = false;
    bool has_other_isolation = false;
  };

  Footprint work_out(std::size_t index);
  Footprint of_http(std::size_t index) const;
  static Footprint of_redis(const Request& request, std::size_t index, Session& session);
  Footprint of_sql(std::size_t index, Session& session);
  Footprint of_statement(const SqlEffect& effect, Protocol store, Session& session) const;
  Footprint guessed_touches(const SqlEffect& effect, Touch touch, Session& session) const;
  static Footprint end_transaction(Session& session);

  const std::vector<Call>& calls_;
  const std::set<std::uint32_t> providers_;
  const std::shared_ptr<const Schema> schema_;  // may be null
  std::deque<Footprint> known_;
  std::map<std::size_t, std::vector<StatementFootprint>> statements_;  // by call
  std::map<std::uint64_t, Session> sessions_;                          // by connection
  std::set<std::string> triggered_tables_;
  std::set<std::string> views_;
  bool counts_prepares_ = false;
};

}  // namespace calls
