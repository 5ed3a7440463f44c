#include "properties/linearizability/history.h"

#include <utility>

#include <algorithm>
#include <utility>

#include "properties/linearizability/input_error.h"

namespace linearizability {
namespace {

std::string got(const Value* value) {
  return ", got " + (value == nullptr ? "nothing" : to_short_string(*value));
}

// Nil: it is neither a number nor a name.
Value as_process(const Value* value) {
  if (value == nullptr) {
    return {};
  }
  if (const std::optional<std::int64_t> number = value->whole()) {
    return Value::integer(*number);
  }
  return value->is_name() || value->is(Value::Kind::symbol) ? *value : Value();
}

bool is_transaction(const Value* value) {
  return value != nullptr && value->is(Value::Kind::list) && !value->items.empty() &&
         std::ranges::none_of(value->items, &std::string_view::empty, step_name);
}

std::size_t values_in(const Value& value) {
  std::size_t count = 1;
  for (const Value& item : value.items) {
    count += values_in(item);
  }
  return count;
}

}  // namespace

struct HistoryBuilder::Fields {
  std::string type;
  Value process;
  bool client = true;
  std::optional<std::int64_t> index;
  std::string f;
  Value key;
  Value value;
  bool has_value = false;
  std::size_t line = 0;
};

std::string_view step_name(const Value& step) {
  const bool is_step = step.is(Value::Kind::list) && step.items.size() == 3 && step.items[0].is_name();
  return is_step ? std::string_view(step.items[0].text) : std::string_view();
}

bool repeats_steps(const Value& asked, const Value& done) {
  return std::ranges::equal(asked.items, done.items, [](const Value& one, const Value& other) {
    const std::string_view name = step_name(one);
    return !name.empty() && name == step_name(other) && one.items[1] == other.items[1] &&
           (name == "r" || name == "read" || one.items[2] == other.items[2]);
  });
}

std::map<Value, Operations> by_key(Operations operations) {
  std::map<Value, Operations> result;
  for (Operation& operation : operations) {
    result[operation.key].push_back(std::move(operation));
  }
  return result;
}

HistoryBuilder::HistoryBuilder(HistoryOptions options) : options_(std::move(options)) {
  history_.file = options_.file;
  history_.nil_is_unknown = options_.nil_is_unknown.value_or(false);
}

void HistoryBuilder::fail(std::size_t line, const std::string& field,
                          const std::string& expected) const {
  throw InputError(at_line(options_.file, line) + field + ": expected " + expected);
}

HistoryBuilder::Fields HistoryBuilder::read(Value& event, std::size_t line) const {
  if (!event.is(Value::Kind::map)) {
    throw InputError(at_line(options_.file, line) +
                     "expected an event, a map with type, process, " + "f and value" + got(&event));
  }
  Fields fields;
  fields.line = line;
  const Value* process = event.find("process");
  fields.process = as_process(process);
  const bool has_steps = is_transaction(event.find("value"));
  if (fields.process.is(Value::Kind::nil) && (process != nullptr || !has_steps)) {
    fail(line, "process", "an integer or a name" + got(process));
  }
  const std::string_view name = fields.process.text;
  fields.client = !name.substr(name.starts_with(':') ? 1 : 0).starts_with("nemesis");
  const Value* type = event.find("type");
  fields.type = type != nullptr && type->is_name() ? type->text : "";
  if (fields.type != "invoke" && fields.type != "ok" && fields.type != "fail" &&
      fields.type != "info") {
    fail(line, "type", "invoke, ok, fail or info" + got(type));
  }
  if (!fields.client) {
    return fields;
  }
  const Value* f = event.find("f");
  const bool ends_transaction = fields.type != "invoke" && open_.contains(fields.process) &&
                                open_.at(fields.process).f == "txn";
  const Value implied = Value::word(Value::Kind::text, "txn");
  if ((f == nullptr || f->is(Value::Kind::nil)) && (has_steps || ends_transaction)) {
    f = &implied;
  }
  if (f == nullptr || !f->is_name()) {
    fail(line, "f", "the name of an operation" + got(f));
  }
  // As Porcupine calls them.
  fields.f = f->text == "get" ? "read" : f->text == "put" ? "write" : f->text;
  for (const char* name : {"time", "index"}) {
    const Value* number = event.find(name);
    fields.index = number == nullptr ? std::nullopt : number->whole();
    if (number != nullptr && !fields.index) {
      fail(line, name, "an integer" + got(number));
    }
  }
  if (const Value* key = event.find("key"); key != nullptr) {
    fields.key = *key;
  }
  if (const Value* value = event.find("value"); value != nullptr) {
    fields.has_value = true;
    fields.value = std::move(event.items[static_cast<std::size_t>(value - event.items.data())]);
  }
  return fields;
}

void HistoryBuilder::split_key(Fields& fields) const {
  const bool completion_without_value =
      fields.type != "invoke" && fields.value.is(Value::Kind::nil);
  if (!options_.key_independent || completion_without_value) {
    return;
  }
  if (!fields.value.is(Value::Kind::list) || fields.value.items.size() != 2) {
    fail(fields.line, "value",
         "a pair [key value], because of --key-independent" + got(&fields.value));
  }
  Value pair = std::move(fields.value);
  fields.key = std::move(pair.items[0]);
  fields.value = std::move(pair.items[1]);
}

void HistoryBuilder::add(Value event, std::size_t line) {
  Fields fields = read(event, line);
  if (fields.index) {
    if (*fields.index <= last_index_) {
      fail(line, "index",
           "more than " + std::to_string(last_index_) + ", that of the event before, got " +
               std::to_string(*fields.index));
    }
    last_index_ = *fields.index;
  }
  if (!fields.client) {
    return;
  }
  split_key(fields);
  if (fields.process.is(Value::Kind::nil)) {
    name_process(fields);
  }
  if (fields.type == "invoke" && has_bare_completions_) {
    fail(line, "type", "ok, fail or info, because the history begins without an invocation");
  }
  if (fields.type == "invoke") {
    has_invocations_ = true;
    invoke(std::move(fields));
  } else {
    if (!has_invocations_ && fields.f == "txn") {
      has_bare_completions_ = true;
      invoke(fields);
      open_.at(fields.process).invoked = 0;
      ++events_;
    }
    complete(std::move(fields));
  }
  ++events_;
}

// A completion belongs to the oldest invocation with its steps. It might as well belong to a later
// one with the same steps, so those count as invoked just as early.
void HistoryBuilder::name_process(Fields& fields) {
  std::vector<Operation*> alike;
  for (auto& [process, operation] : open_) {
    if (fields.type != "invoke" && repeats_steps(operation.argument, fields.value)) {
      alike.push_back(&operation);
    }
  }
  if (alike.empty()) {
    for (fields.process = Value::integer(0); open_.contains(fields.process);) {
      ++fields.process.number;
    }
    return;
  }
  const Operation& oldest = **std::ranges::min_element(alike, {}, &Operation::invoked_line);
  fields.process = oldest.process;
  std::ranges::for_each(alike, [&](Operation* each) { each->invoked = oldest.invoked; });
}

void HistoryBuilder::invoke(Fields fields) {
  const auto [open, added] = open_.try_emplace(fields.process);
  if (!added) {
    fail(fields.line, "process",
         "a process without an operation under way; " + to_short_string(fields.process) +
             " invoked one in line " + std::to_string(open->second.invoked_line));
  }
  if (++operations_ > kMostOperations) {
    throw InputError(at_line(options_.file, fields.line) + "expected at most " +
                     std::to_string(kMostOperations) + " operations");
  }
  Operation& operation = open->second;
  operation.process = std::move(fields.process);
  operation.f = std::move(fields.f);
  operation.key = std::move(fields.key);
  operation.argument = std::move(fields.value);
  operation.invoked = events_;
  operation.invoked_line = fields.line;
}

void HistoryBuilder::complete(Fields fields) {
  auto open = open_.extract(fields.process);
  if (!open) {
    fail(fields.line, "type",
         "invoke, because process " + to_short_string(fields.process) +
             " has no operation under way, got " + fields.type);
  }
  Operation& operation = open.mapped();
  if (operation.f != fields.f) {
    fail(fields.line, "f",
         operation.f + ", as in line " + std::to_string(operation.invoked_line) + ", got " +
             fields.f);
  }
  if (!fields.key.is(Value::Kind::nil) && fields.key != operation.key) {
    fail(fields.line, "key",
         to_short_string(operation.key) + ", as in line " + std::to_string(operation.invoked_line) +
             got(&fields.key));
  }
  const bool is_unread = (history_.nil_is_unknown && fields.value.is(Value::Kind::nil)) ||
                         (options_.missing_is_unknown && !fields.has_value);
  if (fields.type == "ok" && fields.f == "read" && is_unread) {
    ++history_.unread;
    return;
  }
  if (fields.type == "ok") {
    operation.returned = events_;
    operation.returned_line = fields.line;
    operation.result = std::move(fields.value);
  }
  keep(std::move(operation), fields.type == "fail");
}

void HistoryBuilder::keep(Operation operation, bool has_failed) {
  if (options_.on_transaction && operation.f == "txn") {
    options_.on_transaction(operation, has_failed);
    return;
  }
  values_ += values_in(operation.argument) + values_in(operation.result);
  if (values_ > kMostValues) {
    throw InputError(at_line(options_.file, operation.invoked_line) + "expected at most " +
                     std::to_string(kMostValues) + " values in all operations together");
  }
  (has_failed ? history_.refused : history_.operations).push_back(std::move(operation));
}

History HistoryBuilder::finish() {
  for (auto& [process, operation] : std::exchange(open_, {})) {
    keep(std::move(operation), false);
  }
  std::ranges::sort(history_.operations, {}, [](const Operation& operation) {
    return std::pair(operation.invoked, operation.returned);
  });
  history_.failed = history_.refused.size();
  return std::move(history_);
}

}  // namespace linearizability
