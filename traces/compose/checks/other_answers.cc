#include "traces/compose/checks/other_answers.h"

#include <algorithm>
#include <cctype>
#include <optional>
#include <span>
#include <string>

#include "properties/rows/renaming.h"
#include "simnet/digest.h"

namespace compose {
namespace {

bool is_failed_try_of(const Scheduled& request, const Scheduled& other) {
  return other.has_failed && other.name.caller == request.name.caller &&
         other.name.exact == request.name.exact;
}

bool claims_success(const Scheduled& request) {
  const faults::Json answer = faults::Json::parse(request.answer, nullptr, false);
  return answer.is_object() && (answer.value("ok", faults::Json()) == true ||
                                answer.value("success", faults::Json()) == true);
}

void leave_without_effect(Schedule& schedule, std::size_t place) {
  Scheduled& request = schedule[place];
  request.has_failed = true;
  request.body = request.answer;
  for (Scheduled& it : schedule) {
    const Scheduled& sent = it.original == calls::kNone ? it : schedule[it.original];
    it.takes_effect = it.takes_effect && !is_failed_try_of(request, sent);
  }
}

}  // namespace

std::uint64_t wording_of(int status, std::string_view body) {
  std::string letters = rows::without_tokens(body);
  std::erase_if(letters, [](unsigned char c) { return std::isalpha(c) == 0; });
  return simnet::hash_bytes(std::to_string(status) + letters);
}

TurnedDown turn_down(Schedule& schedule, const Wordings& serial) {
  std::optional<std::size_t> untouched;
  for (const auto& [place, wording] : serial) {
    const Scheduled& request = schedule.at(place);
    if (request.has_failed || !request.asks_for_write ||
        wording == wording_of(request.status, request.answer)) {
      continue;
    }
    if (std::ranges::any_of(std::span(schedule).first(place), [&](const Scheduled& it) {
          return it.has_written && is_failed_try_of(request, it);
        })) {
      leave_without_effect(schedule, place);
      return TurnedDown::after_partial_try;
    }
    if (!untouched && !claims_success(request)) {
      untouched = place;
    }
  }
  if (!untouched) {
    return TurnedDown::none;
  }
  leave_without_effect(schedule, *untouched);
  return TurnedDown::untouched;
}

}  // namespace compose
