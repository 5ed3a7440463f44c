// What a command could not see or try, as data. conclusion.h decides what that means for the
// verdict.
#pragma once

#include <compare>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "faults/input.h"

namespace traces {

struct BlindSpot {
  // The comments say what `services` and `subject` are.
  enum class Kind : std::uint8_t {
    // Gaps: the test could not have failed, or was not evaluated.
    no_check,             // none
    no_write,             // none; what the clients did instead
    unchecked_rows,       // none; a table or database that was written
    failed_write,         // none; the request and its status
    empty_table,          // none; that table
    no_fault,             // none
    impossible_kind,      // none; the kind of fault
    server_down,          // that server
    no_test_command,      // those that have such commands
    other_timing,         // none; why the first run has failed
    unread_rows,          // none; which database, and why
    uncompared_payment,   // none
    refused_with_effect,  // none; the request
    stale_trace,          // none; its file
    unread_payments,      // none; whose records an audit lacks
    unmatched_payments,   // none; how many an audit has found
    other,                // none; a whole sentence
    // Limits of coverage, as any test has them.
    untried_faults,        // none; how many
    undecoded_connection,  // the caller and the callee; "port 5432"
    unnamed_charge,        // the payer; a name in its metadata, if it has any
    unnamed_refund,        // the same
    no_refusal,            // none
    stopped_client,        // that client
    stored_code,           // none; the statement
    late_effects,          // none; how long the run went on
    no_rest,               // none; what went on
    undecided_rows,        // none; in how many runs, if that is known
    ignored_column,        // none; its table and name
    spared_file,           // the service that has lost power; the path
    unsimulated_key,       // none; the key of the Compose file
    fault_cut_short,       // those at which the fault is aimed; the fault
    fault_without_effect,  // the same
    fault_never_struck,    // the same
    // An error: the machine on which drawproof runs has kept a run from being evaluated.
    host_problem,  // none; what has happened
  };

  Kind kind = Kind::other;
  std::vector<std::string> services = {};
  std::string subject = {};

  bool is_gap() const { return kind <= Kind::other; }
  auto operator<=>(const BlindSpot&) const = default;
};

using BlindSpots = std::set<BlindSpot>;
using GapKinds = std::set<BlindSpot::Kind>;

// Its name in JSON, and in `accept` of a Compose file.
std::string_view to_string(BlindSpot::Kind kind);
// The gaps that the test of a Compose file can have.
GapKinds acceptable_gaps();

// Keeps at most 100 of each kind.
void add(BlindSpots& to, const BlindSpots& more);
bool has_kind(const BlindSpots& spots, BlindSpot::Kind kind);
// Whether a run with these was not evaluated, so that its faults count as not tried.
bool is_unevaluated(const BlindSpots& spots);

// For people. Those that differ only in their subjects share a sentence, which ends with the
// remedy.
std::vector<std::string> sentences_of(const BlindSpots& spots);

// A list with an object for each sentence. docs/reference/file-formats.md documents its members.
faults::Json json_of(const BlindSpots& spots);
// A kind that it does not know becomes `other`, with its stored words. Errors:
// faults::Json::exception.
BlindSpots blind_spots_from(const faults::Json& list);

// "shop" for the replica "shop-2".
std::string service_of(const std::string& host);

}  // namespace traces
