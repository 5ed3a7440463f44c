#include "properties/linearizability/check.h"

#include <algorithm>

#include "properties/linearizability/bank_model.h"
#include "properties/linearizability/encoding.h"
#include "properties/linearizability/list_check.h"
#include "properties/linearizability/set_check.h"

namespace linearizability {
namespace {

struct Failure {
  const Operations* operations = nullptr;
  const Model* model = nullptr;
  SearchResult result;
};

CheckReport counted(const History& history) {
  CheckReport report;
  report.operations = history.operations.size();
  report.failed = history.failed;
  report.unread = history.unread;
  report.unknown = static_cast<std::size_t>(
      std::count_if(history.operations.begin(), history.operations.end(),
                    [](const Operation& operation) { return !operation.known(); }));
  report.verdict = report.has_results() ? Verdict::linearizable : Verdict::undecided;
  return report;
}

// Who sees that nobody wrote what a read returned looks for the write that failed.
std::string note_of(const Witness& witness, const Operations& refused) {
  const Operation& failed = witness.operations[witness.failed].operation;
  for (const Operation& write : refused) {
    const bool cas = write.f == "cas" && write.argument.items.size() == 2;
    const Value& written = cas ? write.argument.items[1] : write.argument;
    if ((cas || write.f == "write") && write.key == failed.key && written == failed.result) {
      return "Line " + std::to_string(write.invoked_line) + ": " + call_text(write) +
             " failed, so it took no effect.";
    }
  }
  return {};
}

// `check_one`: check_list() or check_set().
CheckReport check_without_search(History history, const Value& initial,
                                 decltype(&check_list) check_one) {
  const auto failed_at = [](const Witness& witness) {
    return witness.operations[witness.failed].operation.returned;
  };
  CheckReport report = counted(history);
  const std::map<Value, Operations> objects = by_key(std::move(history.operations));
  report.keys = objects.size();
  for (const auto& [key, operations] : objects) {
    std::optional<Witness> witness = check_one(initial, operations, history.file);
    if (!witness) {
      continue;
    }
    report.verdict = Verdict::not_linearizable;
    report.not_linearizable.push_back(key);
    if (!report.witness || failed_at(*witness) < failed_at(*report.witness)) {
      report.witness = std::move(witness);
    }
  }
  return report;
}

}  // namespace

CheckReport check(History history, ModelOptions model_options, const SearchOptions& options) {
  model_options.nil_is_unknown = history.nil_is_unknown;
  CheckReport report = counted(history);
  std::map<Value, Operations> objects = by_key(std::move(history.operations));
  if (objects.empty()) {
    make_model(model_options, {}, history.file);  // reports wrong options of an empty history too
  }
  report.keys = objects.size();
  // Makes all models before the first search, which may take long, so that errors in the input
  // are reported at once.
  std::map<Value, std::unique_ptr<Model>> models;
  for (const auto& [key, operations] : objects) {
    models[key] = make_model(model_options, operations, history.file);
  }
  Failure first;
  for (const auto& [key, operations] : objects) {
    const Model& model = *models[key];
    SearchResult result = search(whole_problem(model, operations), options);
    report.configurations_max = std::max(report.configurations_max, result.configurations_max);
    if (result.verdict == Verdict::undecided) {
      report.undecided.push_back(key);
    } else if (result.verdict == Verdict::not_linearizable) {
      report.not_linearizable.push_back(key);
      if (first.model == nullptr || result.failed_at < first.result.failed_at) {
        first = {&operations, &model, std::move(result)};
      }
    }
  }
  if (first.model != nullptr) {
    report.verdict = Verdict::not_linearizable;
    report.witness = make_witness(*first.model, *first.operations, first.result, options);
    report.witness->note = note_of(*report.witness, history.refused);
    if (model_options.kind == ModelKind::bank) {
      add_wrong_total(*report.witness, model_options, *first.operations, history.file);
    }
  } else if (!report.undecided.empty()) {
    report.verdict = Verdict::undecided;
  }
  return report;
}

CheckReport check_lists(History history, const Value& initial) {
  return check_without_search(std::move(history), initial, check_list);
}

CheckReport check_sets(History history, const Value& initial) {
  return check_without_search(std::move(history), initial, check_set);
}

}  // namespace linearizability
