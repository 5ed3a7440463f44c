// What a search tells a run beyond its order, and what the run reports. The report goes through a
// pipe, so it is plain data.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "properties/engine/observed/interleavings.h"
#include "properties/engine/observed/order.h"
#include "properties/engine/observed/seen.h"
#include "simnet/calls/schema.h"

namespace orders {

// Something with an expiry that a member sets up or looks at, and that another one uses too.
struct Lease {
  std::string operation;
  std::int64_t lasts_ms = 0;
  calls::Footprint data = {};  // as whole_data_of() gives it
  bool is_deadline = false;    // by the member's own clock, which it may read at any step
};

// What the passing of time touches: these tables and keys as a whole. It has Mode::commit, because
// it changes what a statement finds, but not what a commit does.
calls::Footprint whole_data_of(const calls::Footprint& footprint);

// The request that is sent twice, as faults::AtCall names it.
struct Repetition {
  std::string caller;
  std::string callee;
  std::int64_t number = 1;  // among the requests of that caller with its operation
  aim::Repeat repeat = aim::Repeat::never;
};

// Requests whose orders are worth a search.
struct Group {
  std::vector<Member> members;
  std::vector<std::string> names;         // of the members, for people
  std::vector<std::size_t> numbers = {};  // of the members among all requests, from 1
  std::int64_t span_ms = 0;               // from the first to the last
  bool has_long_request = false;          // as for kLongRequest_steps
  bool has_job = false;
  std::vector<Lease> leases = {};
  std::optional<Repetition> repetition = {};  // for a request and its duplicate
};

// The first that can be made to meet is searched, and stands for the others.
using AlikeGroups = std::vector<Group>;

struct Record {
  // Of an order without members.
  std::size_t requests = 0;          // that Order::only lets through
  std::string first_operation = {};  // of any request
  std::vector<AlikeGroups> groups = {};
  std::set<std::string> background_writes = {};  // operations; see background.h
  std::set<std::string> job_operations = {};     // with which the jobs that may write begin
  faults::Json schema_facts = {};                // as in DatabaseReport
  // Of any other.
  std::vector<exhaustive::Turn> turns = {};
  std::vector<std::string> operations = {};         // of the turns
  std::set<std::string> with_stored_code = {};      // of those, as for calls::runs_stored_code()
  faults::Json final_rows = faults::Json::array();  // as in DatabaseReport
  std::set<std::string> written_tables = {};        // of those; the members may have
  calls::Footprint deadlocked_data = {};            // as Lease::data, of the victims of PostgreSQL
  std::set<std::size_t> parallel_turns = {};  // their member had calls waiting on other connections
  bool lacks_catalog = false;           // of the statements, which then conflict with all others
  std::vector<std::string> names = {};  // of the members; empty for one that has not come
  bool is_redundant = false;            // another run covers it, so it has ended early
  std::int64_t from_ms = 0;             // when the turns were taken
  std::int64_t until_ms = 0;
  std::size_t background_calls = 0;  // that touched data meanwhile, for no member
  // These behave differently if they are split (Order::whole). If there are any, the run means
  // nothing.
  std::set<std::string> changed_operations = {};
  // Of both.
  std::set<std::string> gaps = {};  // why some orders cannot be told apart or brought about
  // For longer than the project allows, or until its final services ran. A failure then means
  // nothing.
  bool has_held_too_long = false;
  std::string final_state = {};  // what the final services have printed
};

// A run shares this with whoever has started it, who may change the turns that are still to come.
struct LiveSchedule {
  exhaustive::Schedule schedule;
  std::optional<std::size_t> taken = {};  // how many turns; null: they have not begun
};

struct Steering {
  std::shared_ptr<LiveSchedule> live = {};  // null: the run takes the turns of its order
  calls::Grain grain = calls::Grain::rows;
  std::shared_ptr<const calls::Schema> schema = {};   // null: the run reads it at its end
  std::set<std::string> conflicting_operations = {};  // with all others, whatever they touch
  calls::Footprint leased_data = {};                  // what the step of Order::pause_ms changes
  std::size_t at_once = 2;                            // for Record::groups
  bool groups_need_conflicts = true;
  std::int64_t longest_hold_ms = 0;
  Record record = {};  // the run fills it in
};

// What the scene of a run reads for its order.
struct DatabaseReport {
  // Before the next event after the gate has set `are_first_rows_due`.
  bool are_first_rows_due = false;
  faults::Json first_rows = faults::Json::array();  // rows::Tables of all servers of SQL
  std::set<std::uint32_t> read_servers = {};        // the hosts that have them
  // When the clients are done.
  bool wants_schema = false;
  bool wants_rows = false;
  // rows::Tables, with one for each server of SQL that could be read (rows/schema.h).
  faults::Json schema_facts = faults::Json::array();
  faults::Json rows = faults::Json::array();  // rows::Tables of the databases that are written to
};

std::shared_ptr<const calls::Schema> schema_in(const faults::Json& schema_facts);

std::string to_text(const Record& record);
// REQUIRES: to_text() has written it.
Record record_from_text(const std::string& text);

}  // namespace orders
