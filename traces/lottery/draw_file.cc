#include "traces/lottery/draw_file.h"

#include <set>

#include "faults/input.h"
#include "properties/lottery/reference/games.h"
#include "properties/lottery/reference/results.h"
#include "system/rpc/codec.h"
#include "properties/engine/trace/writer.h"

namespace cli {
namespace {

constexpr std::int64_t kVersion = 1;
constexpr std::int64_t kAnyCapacity = 1;  // the record does not say how many tickets there were
constexpr std::int64_t kMoneyMax = 1'000'000'000'000'000;

[[noreturn]] void reject(const std::string& where, const std::string& expected) {
  throw faults::InputError(where + ": expected " + expected);
}

void check_ticket(const properties::DrawRecord& record, std::size_t place,
                  const std::string& where) {
  const lottery::TicketRow& ticket = record.tickets[place];
  if (ticket.number != static_cast<std::int64_t>(place) + 1) {
    reject(where + ".number", std::to_string(place + 1) + ", because tickets are numbered from 1");
  }
  if (ticket.price < 0 || ticket.price > lottery::kMaxTicketPrice) {
    reject(where + ".price", "minor units, up to " + std::to_string(lottery::kMaxTicketPrice));
  }
  if (record.game.kind != lottery::kSpecial &&
      !properties::choice_allowed(record.game, ticket.choice)) {
    reject(where + ".choice", "a number of the game, got \"" + ticket.choice + "\"");
  }
}

// What the check relies on (draw_record.h). It judges the rest.
void check_record(const properties::DrawRecord& record, const std::string& where) {
  static const std::set<std::string> kStates{"SEALED", "DRAWN", "PUBLISHED", "SETTLING", "SETTLED"};
  if (!kStates.contains(record.state)) {
    reject(where + ".state", "SEALED, DRAWN, PUBLISHED, SETTLING or SETTLED");
  }
  if (!properties::game_allowed(record.game, kAnyCapacity)) {
    reject(where + ".game", "a game that docs/lottery/scenario-files.md describes");
  }
  const lottery::BeaconRound& beacon = record.beacon;
  const bool is_public = !beacon.chain.empty();
  if (is_public && beacon.chain != lottery::kQuicknet) {
    reject(where + ".beacon.chain", "quicknet");
  }
  if (beacon.known_round < 0 || beacon.round <= beacon.known_round ||
      (!is_public && beacon.round - beacon.known_round > lottery::kRoundsMax)) {
    reject(where + ".beacon",
           "a round after the known one, by at most " + std::to_string(lottery::kRoundsMax));
  }
  if (!properties::is_hash(record.root)) {
    reject(where + ".root", "64 hexadecimal digits");
  }
  if (record.state != "SEALED" &&
      !(is_public ? properties::may_be_value(record.beacon_value, beacon)
                  : properties::is_hash(record.beacon_value))) {
    reject(where + ".beacon_value", is_public ? "96 hexadecimal digits" : "64 hexadecimal digits");
  }
  if (record.jackpot < 0 || record.jackpot > kMoneyMax) {
    reject(where + ".jackpot", "minor units, up to " + std::to_string(kMoneyMax));
  }
  for (std::size_t i = 0; i < record.tickets.size(); ++i) {
    check_ticket(record, i, where + ".tickets[" + std::to_string(i) + "]");
  }
}

// A lottery::DrawResultView.
bool is_result_of_website(const faults::Json& json) {
  return json.contains("draw") && json.contains("commitment") && !json.contains("tickets") &&
         !json.contains("draws");
}

}  // namespace

void save_draw_records(const std::vector<properties::DrawRecord>& records, const std::string& file,
                       bool force) {
  const rpc::Json json = {{"version", kVersion}, {"draws", rpc::to_json(records)}};
  traces::save_text(json.dump(1) + "\n", file, force, "--save-draws");
}

std::vector<properties::DrawRecord> read_draw_file(const std::string& file) {
  const faults::Json json = faults::read_json_file(file);
  if (is_result_of_website(json)) {
    reject(
        file,
        "a record with the tickets, got a result from the website, which lacks them. The page of "
        "the draw recomputes its numbers. The operator can save the whole record with `drawproof "
        "audit FOLDER --save-draws FILE`");
  }
  faults::Fields fields(json, file);
  fields.integer("version", kVersion, kVersion);
  const faults::Json& list = fields.array("draws");
  fields.finish();
  std::vector<properties::DrawRecord> records;
  for (std::size_t i = 0; i < list.size(); ++i) {
    const std::string where = file + ": draws[" + std::to_string(i) + "]";
    try {
      records.push_back(rpc::decode<properties::DrawRecord>(list[i].dump(), where));
    } catch (const rpc::CodecError& error) {
      throw faults::InputError(error.what());
    }
    check_record(records.back(), where);
  }
  return records;
}

}  // namespace cli
