// `drawproof audit` judges a lottery that ran for real, from what is on its disks.
#include "properties/lottery/universe/audit.h"

#include <CLI/CLI.hpp>
#include <boost/algorithm/hex.hpp>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <list>
#include <memory>

#include "faults/input.h"
#include "system/input/options.h"
#include "system/rpc/codec.h"
#include "system/rpc/parse.h"
#include "system/serve/backup/backup.h"
#include "system/serve/data_folder.h"
#include "system/serve/words.h"
#include "system/store/error.h"
#include "properties/engine/trace/conclusion.h"
#include "traces/lottery/commands/commands.h"
#include "traces/lottery/draw_file.h"
#include "traces/lottery/exit_code.h"
#include "traces/lottery/report.h"
#include "system/text/text.h"

namespace cli {
namespace {

// Of EventRecord. Errors: faults::InputError, which names file and line.
std::vector<properties::HeardEvent> read_event_record(const std::string& path) {
  std::ifstream file(path);
  if (!file) {
    throw faults::InputError(path + ": the file cannot be read");
  }
  std::vector<properties::HeardEvent> events;
  std::string line;
  for (std::int64_t number = 1; std::getline(file, line); ++number) {
    try {
      const faults::Json json = rpc::parse(line);
      events.push_back({json.at("at_us").get<std::int64_t>(), json.at("event").get<std::string>(),
                        boost::algorithm::unhex(json.at("packed").get<std::string>())});
    } catch (const std::exception& error) {
      const bool no_hex =
          dynamic_cast<const boost::algorithm::hex_decode_error*>(&error) != nullptr;
      if (file.eof() || file.peek() == std::ifstream::traits_type::eof()) {
        break;  // the program that wrote it was killed
      }
      throw faults::InputError(path + ":" + std::to_string(number) +
                               ": this is no line that `load --record` writes: " +
                               (no_hex ? "\"packed\" must be hexadecimal digits" : error.what()));
    }
  }
  return events;
}

struct AuditChoice {
  std::vector<std::string> folders;
  std::string record;
  std::string save_draws;
  properties::AuditCheckpoints checkpoints;
  bool verbose = false;
  bool force = false;
};

properties::Audit audit_of(const std::vector<std::string>& folders, const std::string& record,
                           const properties::AuditCheckpoints& checkpoints) {
  std::list<serve::DataFolder> reserved;  // nobody may write while we read
  try {
    for (const std::string& folder : folders) {
      for (const std::string& data : serve::DataFolder::find_all(folder)) {
        reserved.emplace_back(data, serve::DataFolder::Use::read);
      }
    }
    return properties::audit(
        folders, record.empty() ? std::vector<properties::HeardEvent>() : read_event_record(record),
        checkpoints);
  } catch (const serve::StartError& error) {
    throw faults::InputError(std::string(error.what()) + "; end it first, or audit a copy");
  } catch (const properties::AuditError& error) {
    throw faults::InputError(error.what());
  } catch (const rpc::CodecError& error) {
    throw faults::InputError(folders.front() +
                             ": it was written by another version: " + error.what());
  } catch (const store::Error& error) {
    throw faults::InputError(folders.front() + ": a database cannot be read: " + error.what());
  }
}

traces::Conclusion conclusion_of(const properties::Audit& audit) {
  using enum traces::BlindSpot::Kind;
  traces::BlindSpots spots;
  if (!audit.has_read_payments()) {
    spots.insert({.kind = unread_payments,
                  .subject = audit.uses_provider ? "the payment provider (`drawproof bank --data`)"
                                                 : "the bank"});
  }
  if (!audit.unmatched.empty()) {
    spots.insert({.kind = unmatched_payments, .subject = std::to_string(audit.unmatched.size())});
  }
  return traces::decide(exit_code(audit.report.verdict), spots);
}

int run(const AuditChoice& choice) {
  const std::string& saved = choice.checkpoints.save;
  if (std::filesystem::path(saved).filename() == "books.db") {
    throw faults::InputError("--save-checkpoint: " + saved +
                             " is the name of a ledger's own books; choose another");
  }
  if (!choice.force && std::filesystem::exists(saved)) {
    throw faults::InputError("--save-checkpoint: " + saved + " exists; --force replaces it");
  }
  const properties::Audit audit = audit_of(choice.folders, choice.record, choice.checkpoints);
  traces::say("drawproof audit  {} ledger replica{}, {} entries{}{}{}\n\n", audit.replicas,
              audit.replicas == 1 ? "" : "s", audit.entries,
              audit.bank ? ", the bank's records" : "",
              audit.provider ? ", the provider's records" : "",
              audit.auditor ? ", the auditor's journal" : "");
  print_outcome(audit.report, audit.has_read_payments());
  print_properties(audit.report, choice.verbose);
  if (audit.trusted != 0) {
    traces::say("The log was not read up to entry {}: {} stands for it.\n", audit.trusted,
                choice.checkpoints.from);
  }
  const properties::Corrected& corrected = audit.corrected;
  if (corrected.awaits_confirmation) {
    traces::say("A restore waits for its confirmation, so nothing is sold or paid out.\n");
    for (const std::string& payout : corrected.unbooked_payouts) {
      traces::say("Staff have yet to settle payout {}, which a restore has lost.\n", payout);
    }
  }
  if (corrected.settled + corrected.corrections > 0) {
    traces::say(
        "Booked with a name and a reason, and not counted above: {} of movements that fit no "
        "payment, {} of balances.\n",
        serve::counted(corrected.settled, "settlement"),
        serve::counted(corrected.corrections, "correction"));
  }
  for (const auto& [movement, what] : audit.unmatched) {
    traces::say("Fits no payment: {}, {}\n", input::harmless(movement), input::harmless(what));
  }
  if (!choice.save_draws.empty()) {
    save_draw_records(audit.draws, choice.save_draws, choice.force);
  }
  const traces::Conclusion conclusion = conclusion_of(audit);
  if (!saved.empty()) {
    const bool is_saved = audit.report.verdict == properties::Verdict::holds;
    std::printf(is_saved ? "The next audit can begin from %s.\n" : "%s was not written.\n",
                saved.c_str());
  }
  traces::say("\n{}", rows_of(conclusion,
                              "PASS. The ledger is what the log says, and everybody paid once."));
  return conclusion.exit_code;
}

}  // namespace

void add_audit(CLI::App& program, Action& action) {
  auto choice = std::make_shared<AuditChoice>();
  CLI::App* audit = program.add_subcommand(
      "audit",
      "Judge a lottery that ran for real (`drawproof serve`): read the Raft log, the ledger\n"
      "database and the bank's records, and check the properties that judge a simulated run. The\n"
      "exit code is 1 if one is violated, and 6 if payments could not be checked. It changes no "
      "file");
  audit
      ->add_option("folders", choice->folders,
                   "The data folder of the lottery, or the folders of its servers")
      ->required();
  audit->add_flag("-v,--verbose", choice->verbose, "List all properties and all violations");
  audit->add_option("--record", choice->record,
                    "What users did and saw, written by `load --record`: judges that as well");
  audit->add_option("--save-draws", choice->save_draws,
                    "Write the public records of the draws to this file, for `verify-draw`");
  audit
      ->add_option("--checkpoint", choice->checkpoints.from,
                   "Begin from this checkpoint instead of the log's first entry: a file of "
                   "--save-checkpoint, or books.db in a copy of a ledger's folder")
      ->excludes("--record");
  audit->add_option("--save-checkpoint", choice->checkpoints.save,
                    "If everything holds, write a checkpoint to this file. An audit that begins "
                    "from it needs no older log");
  audit->add_flag("--force", choice->force, "Replace the files to be written if they exist");
  audit->callback([choice, &action] { action = [choice] { return run(*choice); }; });
}

}  // namespace cli
