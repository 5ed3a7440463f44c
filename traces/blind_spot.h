// What a command could not see or try, as data. Each report lists them under its verdict, because
// HOLDS says nothing about them.
#pragma once

#include <compare>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "faults/input.h"

namespace traces {

struct BlindSpot {
  // The comments say what `services` and `subject` are.
  enum class Kind : std::uint8_t {
    undecoded_connection,  // the caller and the callee; "port 5432"
    unnamed_charge,        // the payer; a name in its metadata, if it has any
    unnamed_refund,        // the same
    similar_charges,       // the payer; a field or metadata in which they differ
    spared_file,           // the service that has lost power; the path
    fault_cut_short,       // those at which the fault is aimed; the fault
    fault_without_effect,  // the same
    fault_never_struck,    // the same
    impossible_kind,       // none; the kind of fault
    server_down,           // that server
    other_timing,          // none; why the first run has failed
    no_test_command,       // those that have such commands
    no_start_up,           // none
    no_check,              // none
    no_fault,              // none
    other,                 // none; a sentence of a trial's own
    unread_rows,           // none; which database, and why
    no_rest,               // none; what went on
    undecided_rows,        // none
    ignored_column,        // none; its table and name
    uncompared_payment,    // none
    idle_client,           // that client
    unjudged_client,       // those clients; the tables that were written
    stopped_client,        // that client
    refused_with_effect,   // none; the request
  };

  Kind kind = Kind::other;
  std::vector<std::string> services = {};
  std::string subject = {};

  auto operator<=>(const BlindSpot&) const = default;
};

using BlindSpots = std::set<BlindSpot>;

// Keeps at most 100 of each kind.
void add(BlindSpots& to, const BlindSpots& more);

// For people. Those that differ only in their subjects share a sentence, which ends with the
// remedy.
std::vector<std::string> sentences_of(const BlindSpots& spots);
// The same as rows of a summary, without control characters.
std::string rows_of(const BlindSpots& spots);

// A list with an object for each sentence. docs/reference/file-formats.md documents its members.
faults::Json json_of(const BlindSpots& spots);
// Skips kinds that it does not know. Errors: faults::Json::exception.
BlindSpots blind_spots_from(const faults::Json& list);

}  // namespace traces
