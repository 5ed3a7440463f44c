// `drawproof check` checks whether a history, of any system, is linearizable.
#include "traces/cli/check.h"

#include <algorithm>
#include <iostream>

#include "faults/input.h"
#include "properties/linearizability/edn.h"
#include "properties/linearizability/input_error.h"
#include "properties/linearizability/jsonl.h"
#include "system/input/not_json.h"
#include "traces/cli/command.h"
#include "traces/lottery/exit_code.h"
#include "traces/commands/words.h"
#include "traces/text.h"

namespace cli {
namespace {

namespace lin = linearizability;

constexpr std::size_t kHistoryLimit_bytes = std::size_t{512} << 20;
constexpr std::size_t kConfigurationsMax = std::size_t{1} << 26;

std::string read_history(const std::string& file, const std::string& name) {
  std::string text = file == "-" ? input::read_text(std::cin, name, kHistoryLimit_bytes)
                                 : input::read_text_file(file, kHistoryLimit_bytes);
  if (input::is_utf_16(text)) {
    throw faults::InputError(name + ": the text is UTF-16; save it as UTF-8");
  }
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  return text.starts_with(kByteOrderMark) ? text.substr(kByteOrderMark.size()) : text;
}

// Decides by the ending of the file's name, or else by the first event, which may stand in a list:
// JSON has a quote after its brace.
bool is_edn(const CheckOptions& options, const std::string& file, std::string_view text) {
  if (options.format != "auto") {
    return options.format == "edn";
  }
  if (file.ends_with(".edn") || file.ends_with(".jsonl") || file.ends_with(".json")) {
    return file.ends_with(".edn");
  }
  std::string begin;
  constexpr std::size_t kFar = 64;
  for (const char c : text.substr(0, std::min(text.find('"'), kFar))) {
    if (std::string_view(" \t\r\n").find(c) == std::string_view::npos) {
      begin += c;
    }
  }
  return !begin.empty() && begin != "{" && begin != "[{" && begin != "[";
}

lin::Value parse_initial(const std::string& text) {
  try {
    return lin::parse_json(text, "");
  } catch (const lin::InputError&) {
  }
  try {
    return lin::parse_edn(text, "");
  } catch (const lin::InputError&) {
    throw faults::InputError("--initial: expected a value in JSON or EDN, got \"" + text + "\"");
  }
}

lin::ModelOptions model_options(const CheckOptions& options) {
  lin::ModelOptions model;
  model.kind = options.model == "register" ? lin::ModelKind::register_
               : options.model == "stock"  ? lin::ModelKind::stock
               : options.model == "lock"   ? lin::ModelKind::lock
                                           : lin::ModelKind::bank;
  if (!options.initial.empty()) {
    model.initial = parse_initial(options.initial);
  }
  const bool grows = options.model == "list";
  if (grows && model.initial && !model.initial->is(lin::Value::Kind::list) &&
      !model.initial->is(lin::Value::Kind::text)) {
    throw faults::InputError("--initial: expected a list or a text with --model list, got " +
                             options.initial);
  }
  if (options.allow_negative && (grows || model.kind != lin::ModelKind::bank)) {
    throw faults::InputError("--allow-negative: expected with --model bank only, got --model " +
                             options.model);
  }
  model.allow_negative = options.allow_negative;
  return model;
}

// Errors: faults::InputError that names file, line and field.
lin::CheckReport check_history(const CheckOptions& options, const std::string& file) {
  const lin::ModelOptions model = model_options(options);
  lin::SearchOptions search;
  search.configurations =
      commands::natural(options.configurations, "--configurations", 1, kConfigurationsMax);
  const std::string name = file == "-" ? "standard input" : file;
  try {
    lin::History history;
    {
      const std::string text = read_history(file, name);
      const lin::HistoryOptions as{name, options.key_independent};
      history = is_edn(options, file, text) ? lin::read_edn(text, as) : lin::read_jsonl(text, as);
    }
    return options.model == "list"
               ? lin::check_lists(std::move(history), model.initial.value_or(lin::Value{}))
               : lin::check(std::move(history), model, search);
  } catch (const lin::InputError& error) {
    throw faults::InputError(error.what());  // which makes one printable line of the text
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
                                                                       : kInternalError;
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
    traces::say("\n{} histories, {} of them not linearizable\n", options.files.size(), wrong);
  }
  return code;
}

}  // namespace

void add_check(CLI::App& program, Action& action) {
  auto options = std::make_shared<CheckOptions>();
  CLI::App* check = program.add_subcommand(
      "check",
      "Check whether histories of calls are linearizable. A history has one event per line, as\n"
      "JSON or in Jepsen's EDN (docs/how-to/check-a-history.md). The exit code is 0 if all\n"
      "are linearizable, 1 if one is not (with an explanation), 2 for wrong input, and 6 if the\n"
      "search reached its limits before it could decide, or no operation has a result");
  check->add_option("FILE", options->files, "Files with one history each; - for standard input")
      ->required();
  check
      ->add_option("--model", options->model,
                   "What kind of object the history calls: register, stock, lock, bank or\nlist")
      ->required()
      ->check(CLI::IsMember({"register", "stock", "lock", "bank", "list"}));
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
      "from accounts to balances (default 0); list: a list or a text (default empty)");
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
