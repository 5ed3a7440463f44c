#include "faults/plan.h"

#include <algorithm>
#include <utility>

namespace faults {
namespace {

constexpr std::int64_t kTriggerMax = 1'000'000'000;
constexpr std::string_view kCallMoments[] = {"request", "answer"};
constexpr std::string_view kCallEffects[] = {"lose",  "hold",          "repeat", "repeat_elsewhere",
                                             "error", "error_and_hold", "stall"};

std::vector<std::string> read_names(Fields& fields, const char* name, std::string_view of_what,
                                    const std::set<std::string>* known) {
  std::vector<std::string> names = fields.texts(name);
  for (const std::string& each : names) {
    if (known != nullptr && !known->contains(each)) {
      const std::string what(of_what);
      fields.fail(name, "names of " + what + "s; there is no " + what + " \"" + each + "\"");
    }
  }
  return names;
}

std::string listed(const std::set<std::string>& names) {
  std::string text;
  for (const std::string& name : names) {
    text += (text.empty() ? "" : ", ") + name;
  }
  return text;
}

// Each host of the fault must read the setting.
void check_setting(const Fields& fields, const Fault& fault, const PlanNames& names) {
  if (!names.settings) {
    return;
  }
  for (const std::string& host : fault.hosts) {
    const auto known = names.settings->find(host);
    if (known == names.settings->end() || known->second.empty()) {
      fields.fail("hosts", "hosts that read settings, and " + host + " reads none");
    }
    if (!known->second.contains(fault.name)) {
      fields.fail("name", "a setting of " + host + ": " + listed(known->second));
    }
  }
}

void check_name(const Fields& fields, const Fault& fault, const PlanNames& names) {
  if (fault.kind == Kind::setting) {
    check_setting(fields, fault, names);
  } else if (names.probes && !names.probes->contains(fault.name)) {
    fields.fail("name", "the name of a probe of the system, such as raft.snapshot_installed");
  }
}

std::int64_t read_number(Fields& fields, const Number& number) {
  const std::string name(number.name);
  return number.otherwise
             ? fields.integer_or(name.c_str(), *number.otherwise, number.low, number.high)
             : fields.integer(name.c_str(), number.low, number.high);
}

void read_calls(Fields& fields, Fault& fault) {
  const bool has_then = fields.has("then");
  if (fault.kind == Kind::call_error || has_then || fields.has("calls")) {
    fault.calls = fields.texts("calls");
  }
  if (has_then) {
    fault.then = fields.texts("then");
  }
}

std::int64_t read_variant(Fields& fields, const Variants& variants) {
  const std::string name(variants.name);
  if (name.empty() || !fields.has(name.c_str())) {
    return 0;
  }
  const auto found = std::ranges::find(variants.words, fields.text(name.c_str()));
  if (found == variants.words.end()) {
    fields.fail(name.c_str(), "one of " + listed(std::set<std::string>(variants.words.begin(),
                                                                       variants.words.end())));
  }
  return found - variants.words.begin();
}

AtCall read_at_call(Fields fields, const PlanNames& names) {
  AtCall call;
  call.callers = read_names(fields, "callers", "host", &names.hosts);
  call.callees = read_names(fields, "callees", "host", &names.hosts);
  call.operation = fields.text("operation");
  if (fields.has("serving")) {
    call.serving = fields.text_or("serving", "");
  }
  call.request = fields.integer_or("request", 0, 1, kTriggerMax);
  if (fields.has("writes")) {
    call.writes = fields.texts("writes");
  }
  call.number = fields.integer_or("number", 1, 1, kTriggerMax);
  call.moment = static_cast<CallMoment>(read_variant(fields, {"moment", kCallMoments}));
  call.after_us = fields.integer_or("after_us", 0, 0, kTriggerMax);
  call.prefers_caller = fields.boolean_or("prefers_caller", false);
  fields.finish();
  return call;
}

Json json_of(const AtCall& call) {
  Json json{{"callers", call.callers}, {"callees", call.callees}, {"operation", call.operation}};
  if (call.serving) {
    json["serving"] = *call.serving;
  }
  if (call.request != 0) {
    json["request"] = call.request;
  }
  if (!call.writes.empty()) {
    json["writes"] = call.writes;
  }
  json["number"] = call.number;
  json["moment"] = kCallMoments[static_cast<std::size_t>(call.moment)];
  if (call.prefers_caller) {
    json["prefers_caller"] = true;
  }
  if (call.after_us != 0) {
    json["after_us"] = call.after_us;
  }
  return json;
}

void read_effect(Fields& fields, Fault& fault) {
  fault.effect = static_cast<CallEffect>(read_variant(fields, {"effect", kCallEffects}));
  if (fault.at_call->after_us != 0 && !repeats(fault)) {
    fields.fail("at_call", "no after_us, because what has passed cannot be lost or held");
  }
  if ((repeats(fault) || answers_with_error(fault)) &&
      fault.at_call->operation.find(" /") == std::string::npos) {
    fields.fail("effect", "lose, hold or stall, because the other effects need a request of HTTP");
  }
  if (fault.effect == CallEffect::error_and_hold && fault.at_call->moment != CallMoment::request) {
    fields.fail("effect", "error, because at its answer the request has already arrived");
  }
  if (fault.effect == CallEffect::stall && fault.at_call->moment != CallMoment::answer) {
    fields.fail("effect", "hold, because a thread is stalled only when it reads an answer");
  }
  if (answers_with_error(fault)) {
    fault.value = fields.integer_or("status", 500, 400, 599);
  }
}

Fault read_fault(Fields fields, const PlanNames& names) {
  Fault fault;
  fault.kind = kind_from(fields, "kind", fields.text("kind"));
  const Shape& shape = shape_of(fault.kind);
  fault.at_ms = fields.integer("at_ms", 0, kDay_ms);
  if (shape.hosts) {
    fault.hosts = read_names(fields, "hosts", "host", &names.hosts);
  }
  if (shape.regions) {
    fault.regions =
        read_names(fields, "regions", "region", names.regions ? &*names.regions : nullptr);
  }
  if (shape.lasts) {
    fault.for_ms = fields.integer("for_ms", 1, kDay_ms);
  }
  if (shape.peers) {
    fault.peers = read_names(fields, "peers", "host", &names.hosts);
  }
  if (shape.bridges) {
    fault.bridges = read_names(fields, "bridges", "host", &names.hosts);
  }
  if (shape.named) {
    fault.name = fields.text("name");
    check_name(fields, fault, names);
  }
  if (may_wait_for_a_call(fault.kind) && fields.has("at_call")) {
    fault.at_call = read_at_call(Fields(fields.object("at_call"), fields.path("at_call")), names);
  }
  if (fault.at_call && fields.has("until_call")) {
    if (fault.kind != Kind::clog && !strikes_one_call(fault)) {
      fields.fail("until_call", "it only for the kinds call_error and clog");
    }
    fault.until_call =
        read_at_call(Fields(fields.object("until_call"), fields.path("until_call")), names);
  }
  if (strikes_one_call(fault)) {
    read_effect(fields, fault);
    fields.finish();
    return fault;
  }
  for (const Number& number : shape.numbers) {
    fault.*number.member = read_number(fields, number);
  }
  if (shape.checksum) {
    fault.checksum = fields.boolean_or("checksum", true);
  }
  if (shape.calls) {
    read_calls(fields, fault);
  }
  fault.variant = read_variant(fields, shape.variants);
  if (may_wait_for_a_message(fault.kind) && !fault.at_call) {
    fault.at_message = fields.integer_or("at_message", 0, 1, kTriggerMax);
  }
  if (may_wait_for_a_task(fault.kind) && !fault.at_call) {
    fault.after_task = fields.integer_or("after_task", 0, 1, kTriggerMax);
  }
  fields.finish();
  return fault;
}

}  // namespace

void insert(Plan& plan, Fault fault) {
  const auto place =
      std::upper_bound(plan.faults.begin(), plan.faults.end(), fault,
                       [](const Fault& a, const Fault& b) { return a.at_ms < b.at_ms; });
  plan.faults.insert(place, std::move(fault));
}

Json to_json(const Fault& fault) {
  const Shape& shape = shape_of(fault.kind);
  Json json = Json::object();
  json["kind"] = shape.name;
  json["at_ms"] = fault.at_ms;
  if (shape.lasts) {
    json["for_ms"] = fault.for_ms;
  }
  if (shape.hosts) {
    json["hosts"] = fault.hosts;
  }
  if (shape.regions) {
    json["regions"] = fault.regions;
  }
  if (shape.peers) {
    json["peers"] = fault.peers;
  }
  if (shape.bridges) {
    json["bridges"] = fault.bridges;
  }
  if (shape.named) {
    json["name"] = fault.name;
  }
  if (fault.at_call) {
    json["at_call"] = json_of(*fault.at_call);
  }
  if (fault.until_call) {
    json["until_call"] = json_of(*fault.until_call);
  }
  if (strikes_one_call(fault)) {
    json["effect"] = kCallEffects[static_cast<std::size_t>(fault.effect)];
    if (answers_with_error(fault)) {
      json["status"] = fault.value;
    }
    return json;
  }
  for (const Number& number : shape.numbers) {
    json[std::string(number.name)] = fault.*number.member;
  }
  if (shape.checksum) {
    json["checksum"] = fault.checksum;
  }
  if (!fault.calls.empty()) {
    json["calls"] = fault.calls;
  }
  if (!fault.then.empty()) {
    json["then"] = fault.then;
  }
  if (fault.at_message != 0) {
    json["at_message"] = fault.at_message;
  }
  if (fault.after_task != 0) {
    json["after_task"] = fault.after_task;
  }
  if (fault.variant != 0) {
    json[std::string(shape.variants.name)] =
        shape.variants.words[static_cast<std::size_t>(fault.variant)];
  }
  return json;
}

Kind kind_from(const Fields& fields, const char* name, const std::string& text) {
  std::string known;
  for (const Kind kind : all_kinds()) {
    if (to_string(kind) == text) {
      return kind;
    }
    known += (known.empty() ? "" : ", ") + std::string(to_string(kind));
  }
  fields.fail(name, "one of " + known);
}

Json to_json(const Plan& plan) {
  Json json = Json::object();
  json["version"] = kPlanVersion;
  json["faults"] = Json::array();
  for (const Fault& fault : plan.faults) {
    json["faults"].push_back(to_json(fault));
  }
  return json;
}

Plan plan_from_json(const Json& json, const std::string& where, const PlanNames& names) {
  Fields fields(json, where);
  fields.integer("version", kPlanVersion, kPlanVersion);
  const Json& list = fields.array("faults");
  fields.finish();
  Plan plan;
  for (std::size_t i = 0; i < list.size(); ++i) {
    const std::string place = where + ": faults[" + std::to_string(i) + "]";
    insert(plan, read_fault(Fields(list[i], place), names));
  }
  return plan;
}

}  // namespace faults
