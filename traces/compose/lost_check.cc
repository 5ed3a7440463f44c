#include "traces/compose/lost_check.h"

#include <algorithm>

#include "properties/rows/subject.h"
#include "system/text/plain_text.h"
#include "traces/compose/checks/serial_check.h"
#include "traces/compose/compose.h"
#include "traces/trial/bank.h"

namespace compose {

std::string lost_check(const Project& project, const traces::Trace& trace) {
  const std::string& property = trace.verdict.property;
  const auto has_service = [&](const auto& is_it) {
    return std::ranges::any_of(project.services, is_it);
  };
  const auto is_its_service = [&](const Service& it) {
    return property == it.name + " must succeed" && it.role != Role::server;
  };
  const auto is_its_check = [&](const RowQuery& it) {
    return traces::plain_text(project.redactor.redacted(it.name)) == property;
  };
  bool is_lost = false;
  if (property == kRowsAreSerial) {
    is_lost = project.tables.empty();
  } else if (property == trial::kNobodyPaysTwice) {
    is_lost = !has_service(&Service::is_bank);
  } else if (property.ends_with(" must succeed")) {
    is_lost = property.find('/') == std::string::npos &&
              !has_service(is_its_service);  // a test command has a "/"
  } else if (trace.scenario.value(kScenarioMember, faults::Json::object())
                 .contains(rows::kSubjectMember)) {
    is_lost = std::ranges::none_of(project.checks, is_its_check);
  }
  return is_lost ? property : "";
}

}  // namespace compose
