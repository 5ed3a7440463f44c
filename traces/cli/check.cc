// `drawproof check` checks whether a history, of any system, is linearizable.
#include "traces/cli/check.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>

#include "faults/input.h"
#include "properties/linearizability/input_error.h"
#include "traces/cli/command.h"
#include "traces/terminal/words.h"
#include "system/text/text.h"

namespace cli {
namespace {

namespace lin = linearizability;

constexpr std::size_t kHistoryLimit_bytes = std::size_t{1} << 30;
constexpr std::size_t kConfigurationsMax = std::size_t{1} << 26;

// Errors: faults::InputError that names file, line and field.
lin::CheckReport check_history(const CheckOptions& options, const std::string& file) {
  lin::Judging how = options;
  how.search.configurations =
      commands::natural(options.configurations, "--configurations", 1, kConfigurationsMax);
  const std::string name = file == "-" ? "standard input" : file;
  try {
    return lin::judge(file == "-" ? input::read_text(std::cin, name, kHistoryLimit_bytes)
                                  : input::read_text_file(file, kHistoryLimit_bytes),
                      name, how);
  } catch (const lin::InputError& error) {
    throw faults::InputError(error.what());  // which makes one printable line of the text
  } catch (const std::bad_alloc&) {
    throw faults::InputError(name + ": too large for the memory that this process may use");
  }
}

int check_all(const CheckOptions& options) {
  faults::Json reports = faults::Json::array();
  int code = kHolds;
  std::size_t wrong = 0;
  for (const std::string& file : options.files) {
    const lin::CheckReport report = check_history(options, file);
    const int own = report.verdict == lin::Verdict::linearizable       ? kHolds
                    : report.verdict == lin::Verdict::not_linearizable ? kSafetyViolated
                                                                       : kInconclusive;
    wrong += own == kSafetyViolated ? 1 : 0;
    code = own == kSafetyViolated || code == kHolds ? own : code;
    if (options.json) {
      reports.push_back(to_json(options, file, report));
    } else {
      traces::say("{}", &file == options.files.data() ? "" : "\n");
      print_text(options, file, report);
    }
  }
  const bool several = options.files.size() > 1;
  if (options.json) {
    traces::say("{}", traces::indented(several ? reports : reports.front()));
  } else if (several) {
    traces::say("\n{} histories, {} of them {}\n", options.files.size(), wrong,
                options.level == lin::Level::strict_serializable ? "not linearizable" : "invalid");
  }
  return code;
}

}  // namespace

void add_check(CLI::App& program, Action& action) {
  auto options = std::make_shared<CheckOptions>();
  CLI::App* check = program.add_subcommand(
      "check",
      "Check whether histories of calls are linearizable, or their transactions isolated. A\n"
      "history has one event per line, as JSON or in Jepsen's EDN (docs/how-to/check-a-history.md).\n"
      "The exit code is 0 if all are, 1 if one is not (with an explanation), 2 for wrong input,\n"
      "and 6 if the search reached its limits before it could decide, no operation has a result,\n"
      "or the verdict depends on --nil-reads");
  check->add_option("FILE", options->files, "Files with one history each; - for standard input")
      ->required();
  check
      ->add_option("--model", options->model,
                   "What kind of object the history calls")
      ->required()
      ->check(CLI::IsMember(std::vector<std::string>(lin::kModelNames.begin(), lin::kModelNames.end())));
  check
      ->add_option_function<std::string>(
          "--level", [options](const std::string& name) { options->level = lin::level_named(name); },
          "For the transactions of list and rw-register; default: strict-serializable")
      ->check(CLI::IsMember(std::vector<std::string>(lin::kLevelNames.begin(), lin::kLevelNames.end())));
  check
      ->add_option("--format", options->format,
                   "jsonl, edn, or auto, which looks at the file's name and first event")
      ->capture_default_str()
      ->check(CLI::IsMember({"jsonl", "edn", "auto"}));
  check->add_flag("--key-independent", options->key_independent,
                  "Every value is a pair [key value], and each key is an object of its own");
  check->add_option(
      "--initial", options->initial,
      "The state of each object at the start. register: its value (default nil);\n"
      "stock: its units (required); bank: the balance of every account, or a map\n"
      "from accounts to balances (default 0); list, set, kv: a list or a text (default empty);\n"
      "multi-register: the value of every register, or a map (default nil)");
  check
      ->add_option_function<std::string>(
          "--nil-reads",
          [options](const std::string& name) {
            options->nil_reads = static_cast<lin::NilReads>(
                std::ranges::find(lin::kNilReadsNames, name) - lin::kNilReadsNames.begin());
          },
          "What a read of nil means. value: the object was empty; unknown: nobody knows its\n"
          "result; auto (default): a value in JSON, and in EDN no verdict if it matters")
      ->check(CLI::IsMember(
          std::vector<std::string>(lin::kNilReadsNames.begin(), lin::kNilReadsNames.end())));
  check->add_flag("--allow-negative", options->allow_negative,
                  "Accounts may be overdrawn. Only with --model bank");
  check
      ->add_option("--configurations", options->configurations,
                   "How many possible states the search may keep in memory at the same time")
      ->capture_default_str();
  check->add_flag("--json", options->json, "Print the report as JSON on standard output");
  check->callback([options, &action] { action = [options] { return check_all(*options); }; });
}

}  // namespace cli
