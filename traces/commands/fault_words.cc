#include "traces/commands/fault_words.h"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "system/text/text.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

std::vector<std::string> split(const std::string& text, char separator) {
  std::vector<std::string> parts(1);
  for (const char c : text) {
    c == separator ? void(parts.emplace_back()) : parts.back().push_back(c);
  }
  return parts;
}

std::int64_t milliseconds_of(std::string text, const std::string& option) {
  if (text.ends_with('s')) {
    text.pop_back();
  }
  return std::llround(traces::seconds(virtual_time(text, option)) * 1000);
}

faults::Kind kind_named(const std::string& name, const std::string& option) {
  const faults::Json none = faults::Json::object();
  return faults::kind_from(faults::Fields(none, option), "kind", name);
}

std::function<bool(std::size_t, const faults::Fault&)> matcher(const std::string& text,
                                                               const std::string& option) {
  if (std::uint64_t number = 0; text == "all" || input::parse_number(text, number)) {
    return [=](std::size_t i, const faults::Fault&) { return text == "all" || i + 1 == number; };
  }
  const std::vector<std::string> timed = split(text, '@');
  const std::vector<std::string> named = split(timed.front(), ':');
  if (timed.size() > 2 || named.size() > 2) {
    throw faults::InputError(option + ": expected N, KIND[:HOST][@SECONDS] or all, got \"" + text +
                             "\"");
  }
  const faults::Kind kind = kind_named(named.front(), option);
  const std::int64_t at_ms = timed.size() == 1 ? -1 : milliseconds_of(timed.back(), option);
  // As exact as it was typed, because explanations round to tenths.
  const std::size_t point = timed.back().find('.');
  const auto decimals =
      std::ranges::count_if(timed.back().substr(std::min(point, timed.back().size())), ::isdigit);
  const std::int64_t within_ms = decimals == 0 ? 500 : decimals == 1 ? 50 : decimals == 2 ? 5 : 0;
  return [=](std::size_t, const faults::Fault& fault) {
    const auto has = [&](const auto& names) { return std::ranges::count(names, named.back()) > 0; };
    return fault.kind == kind && (at_ms < 0 || std::abs(fault.at_ms - at_ms) <= within_ms) &&
           (named.size() == 1 || has(fault.hosts) || has(fault.peers) || has(fault.regions));
  };
}

faults::Json member_value(const std::string& name, const std::string& text) {
  if (name == "peers" || name == "bridges" || name == "calls" || name == "then") {
    return split(text, ',');
  }
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() ? faults::Json(number)
         : text == "true" || text == "false"                      ? faults::Json(text == "true")
                                                                  : faults::Json(text);
}

faults::Json fault_json(const std::string& text, const std::string& option,
                        std::optional<std::int64_t> now_ms) {
  const auto wrong = [&] {
    return faults::InputError(option +
                              ": expected KIND:HOSTS@SECONDS[+SECONDS][:MEMBER=VALUE]..., such as "
                              "crash:app-1@12.5+3, or a fault in JSON, got \"" +
                              text + "\"");
  };
  const std::vector<std::string> parts = split(text, ':');
  if (parts.size() < 2) {
    throw wrong();
  }
  const std::vector<std::string> lasting = split(parts[1], '+');
  const std::vector<std::string> timed = split(lasting.front(), '@');
  if (lasting.size() > 2 || timed.size() > 2 || (timed.size() == 1 && !now_ms)) {
    throw wrong();
  }
  const faults::Shape& shape = faults::shape_of(kind_named(parts[0], option));
  faults::Json json{{"kind", parts[0]},
                    {"at_ms", timed.size() == 1 ? *now_ms : milliseconds_of(timed[1], option)}};
  json[shape.regions ? "regions" : "hosts"] = split(timed[0], ',');
  if (shape.lasts || lasting.size() == 2) {
    json["for_ms"] = lasting.size() == 1 ? 1000 : milliseconds_of(lasting[1], option);
  }
  for (std::size_t i = 2; i < parts.size(); ++i) {
    const std::vector<std::string> member = split(parts[i], '=');
    if (member.size() != 2) {
      throw wrong();
    }
    json[member[0]] = member_value(member[0], member[1]);
  }
  return json;
}

}  // namespace

std::size_t remove_faults(traces::Trace& trace, const std::vector<std::string>& texts,
                          const std::string& option) {
  const std::vector<faults::Fault> all = trace.plan.faults;
  std::set<std::size_t, std::greater<>> named;
  for (const std::string& text : texts) {
    const auto matches = matcher(text, option);
    bool is_found = text == "all";
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (matches(i, all[i])) {
        is_found = true;
        named.insert(i);
      }
    }
    if (!is_found) {
      throw faults::InputError(
          fmt::format("{}: expected one of the {} faults of the trace, got \"{}\"; "
                      "the debugger's command `faults` lists them",
                      option, all.size(), text));
    }
  }
  for (const std::size_t i : named) {
    trace.plan.faults.erase(trace.plan.faults.begin() + static_cast<std::ptrdiff_t>(i));
  }
  return named.size();
}

void add_fault(const runs::System& system, traces::Trace& trace, const std::string& text,
               const std::string& option, std::optional<std::int64_t> now_ms) {
  faults::Json plan = to_json(faults::Plan());
  plan.at("faults").push_back(text.starts_with('{') ? faults::parse_json(text, option)
                                                    : fault_json(text, option, now_ms));
  const faults::PlanNames names = system.about.reader(trace.scenario, "scenario").plan;
  const faults::Fault fault = faults::plan_from_json(plan, option, names).faults.front();
  const auto duration_s = trace.scenario.at("duration_s").get<std::int64_t>();
  if (fault.at_ms > duration_s * 1000) {
    throw faults::InputError(
        fmt::format("{}: expected a time up to {} s, after which no fault strikes, got {} s",
                    option, duration_s, traces::seconds(fault.at_ms * 1000)));
  }
  faults::insert(trace.plan, fault);
}

}  // namespace commands
