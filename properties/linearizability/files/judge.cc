#include "properties/linearizability/files/judge.h"

#include <algorithm>

#include "properties/linearizability/encoding.h"
#include "properties/linearizability/files/edn.h"
#include "properties/linearizability/files/jsonl.h"
#include "properties/linearizability/input_error.h"
#include "properties/linearizability/transactions/anomalies.h"
#include "system/input/not_json.h"

namespace linearizability {
namespace {

// Decides by the ending of the file's name, or else by the first event, which may stand in a list:
// JSON has a quote after its brace.
bool is_edn(const Judging& how, const std::string& file, std::string_view text) {
  if (how.format != "auto") {
    return how.format == "edn";
  }
  if (file.ends_with(".edn") || file.ends_with(".jsonl") || file.ends_with(".json")) {
    return file.ends_with(".edn");
  }
  constexpr std::size_t kFar = 64;
  std::string begin(text.substr(0, std::min(text.find('"'), kFar)));
  std::erase_if(begin, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
  return !begin.empty() && begin != "{" && begin != "[{" && begin != "[";
}

Value parse_initial(const std::string& text) {
  for (const auto parse : {parse_json, parse_edn}) {
    try {
      return parse(text, "");
    } catch (const InputError&) {
    }
  }
  throw InputError("--initial: expected a value in JSON or EDN, got \"" + text + "\"");
}

ModelOptions model_options(const Judging& how) {
  static const std::map<std::string, ModelKind> kKinds{
      {"stock", ModelKind::stock},
      {"lock", ModelKind::lock},
      {"bank", ModelKind::bank},
      {"kv", ModelKind::kv},
      {"multi-register", ModelKind::multi_register}};
  ModelOptions model;
  model.kind = kKinds.contains(how.model) ? kKinds.at(how.model) : ModelKind::register_;
  model.allow_negative = how.allow_negative;
  if (!how.initial.empty()) {
    model.initial = parse_initial(how.initial);
  }
  if (model.initial && !model.initial->is(Value::Kind::list) &&
      (how.model == "set" || (how.model == "list" && !model.initial->is(Value::Kind::text)))) {
    throw InputError(std::string("--initial: expected a list ") +
                     (how.model == "list" ? "or a text " : "") + "with --model " + how.model +
                     ", got " + how.initial);
  }
  if (how.allow_negative && model.kind != ModelKind::bank) {
    throw InputError("--allow-negative: expected with --model bank only, got --model " + how.model);
  }
  return model;
}

[[noreturn]] void refuse_level(const Judging& how) {
  throw InputError("--level: expected strict-serializable, got " + std::string(name_of(how.level)) +
                   "; the others are for the transactions of --model list and rw-register");
}

CheckReport report_of(const std::map<Value, Transactions>& objects, Level level) {
  CheckReport report;
  report.keys = objects.size();
  for (const auto& [key, transactions] : objects) {
    for (const Transactions::Transaction& each : transactions.all()) {
      ++(each.has_failed ? report.failed : report.operations);
      report.unknown += each.has_failed || each.is_known() ? 0 : 1;
    }
    std::vector<Witness> found = find_anomalies(transactions, level);
    if (!found.empty()) {
      report.not_linearizable.push_back(key);
    }
    for (Witness& witness : found) {
      witness.key = key;
      if (std::ranges::count(report.anomalies, witness.anomaly, &Witness::anomaly) == 0) {
        report.anomalies.push_back(std::move(witness));
      }
    }
  }
  report.verdict = report.has_results() ? Verdict::linearizable : Verdict::undecided;
  if (!report.anomalies.empty()) {
    report.verdict = Verdict::not_linearizable;
    report.witness = report.anomalies.front();
  }
  return report;
}

struct Judged {
  CheckReport report;
  bool may_depend_on_nil = false;  // reads were left out that may have returned nil
};

Judged judge_once(std::string_view text, const std::string& file, const Judging& how) {
  const ModelOptions model = model_options(how);
  const bool has_registers = how.model == "rw-register";
  HistoryOptions reading{file, how.key_independent};
  if (how.nil_reads != NilReads::by_format) {
    reading.nil_is_unknown = how.nil_reads == NilReads::unknown;
  }
  std::map<Value, Transactions> objects;
  if (how.model == "list" || has_registers) {
    reading.on_transaction = [&](const Operation& operation, bool has_failed) {
      using enum Transactions::Workload;
      objects.try_emplace(operation.key, has_registers ? rw_register : list_append, file)
          .first->second.add(operation, has_failed);
    };
  } else if (how.level != Level::strict_serializable) {
    refuse_level(how);
  }
  if (input::is_utf_16(text)) {
    throw InputError(file + ": the text is UTF-16; save it as UTF-8");
  }
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  text.remove_prefix(text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0);
  History history = (is_edn(how, file, text) ? read_edn : read_jsonl)(text, reading);
  if (has_registers || !objects.empty()) {
    for (const Operations* const others : {&history.operations, &history.refused}) {
      if (!others->empty()) {
        refuse(file, others->front(), false, "f",
               objects.empty() ? "txn" : "txn, as in the other lines");
      }
    }
    if (model.initial) {
      throw InputError(std::string("--initial: expected none, because transactions begin with ") +
                       (has_registers ? "nil in each register" : "empty lists"));
    }
    return {report_of(objects, how.level)};
  }
  if (how.level != Level::strict_serializable && !history.operations.empty()) {
    refuse_level(how);
  }
  const Value initial = model.initial.value_or(Value());
  // A stock, a lock and a bank are never nil. Of a multi-register, single steps are left out.
  const bool can_be_nil = how.model != "stock" && how.model != "lock" && how.model != "bank";
  const bool may_depend_on_nil =
      history.nil_is_unknown && can_be_nil && (history.unread > 0 || how.model == "multi-register");
  return {how.model == "list"  ? check_lists(std::move(history), initial)
          : how.model == "set" ? check_sets(std::move(history), initial)
                               : check(std::move(history), model, how.search),
          may_depend_on_nil};
}

}  // namespace

CheckReport judge(std::string_view text, const std::string& file, const Judging& how) {
  auto [report, may_depend_on_nil] = judge_once(text, file, how);
  // More reads only forbid more, so any other verdict stays.
  if (how.nil_reads == NilReads::by_format && may_depend_on_nil &&
      report.verdict == Verdict::linearizable) {
    Judging strictly = how;
    strictly.nil_reads = NilReads::value;
    CheckReport strict = judge_once(text, file, strictly).report;
    if (strict.verdict != Verdict::linearizable) {
      report.verdict = Verdict::undecided;
      report.undecided = std::move(strict.undecided);
      report.if_nil_is_a_value = std::move(strict.witness);
    }
  }
  return report;
}

}  // namespace linearizability
