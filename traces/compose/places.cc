#include "traces/compose/places.h"

#include <algorithm>
#include <filesystem>

#include "traces/compose/compose.h"
#include "traces/story/subject.h"
#include "traces/trial/bank.h"

namespace compose {
namespace {

std::string from_working_folder(const std::filesystem::path& file) {
  std::error_code error;
  const std::filesystem::path relative = std::filesystem::relative(file, error);
  return relative.empty() || *relative.begin() == ".." ? file : relative;
}

// The real file that the service sees at this path. Empty: it is in none of its mounts.
std::string real_file_of(const Service& service, const std::string& seen) {
  const std::string path =
      (std::filesystem::path(service.program.folder) / seen).lexically_normal();
  std::string found;
  for (const auto& [target, source] : service.program.mounts) {
    if (!source.empty() && (path + "/").starts_with(target + "/")) {
      found = source + path.substr(target.size());  // a longer target comes later
    }
  }
  std::error_code error;
  return std::filesystem::is_regular_file(found, error) ? found : "";
}

std::optional<runs::SourcePlace> place_of_assertion(const Project& project,
                                                    const traces::Trace& trace) {
  const faults::Json noted = trace.scenario.value(kScenarioMember, faults::Json::object());
  const faults::Json it = noted.value(kAssertionMember, faults::Json());
  const auto is_text = [&](const char* name) {
    return it.contains(name) && it.at(name).is_string();
  };
  if (!is_text("machine") || !is_text("file") || !it.contains("line") ||
      !it.at("line").is_number_unsigned()) {
    return std::nullopt;
  }
  for (const Service& service : project.services) {
    if (std::ranges::count(service.machines, it.at("machine").get<std::string>()) != 0) {
      if (const std::string file = real_file_of(service, it.at("file")); !file.empty()) {
        return runs::SourcePlace{.file = from_working_folder(file),
                                 .line = std::max(it.at("line").get<std::uint32_t>(), 1U)};
      }
    }
  }
  return std::nullopt;
}

// Empty: it is not known. A trace of release 0.4.0 has only its faults to tell.
std::string payer_in(const traces::Trace& trace) {
  const faults::Json noted = trace.scenario.value(kScenarioMember, faults::Json::object());
  if (const faults::Json payer = noted.value(kPayerMember, faults::Json()); payer.is_string()) {
    return payer;
  }
  for (const faults::Fault& fault : trace.plan.faults) {
    if (fault.at_call && fault.at_call->operation.starts_with("POST /v1/")) {
      return fault.at_call->callers.front();
    }
  }
  return {};
}

// A message begins with the machine that has failed. Only those of the bank name none.
const Service* service_of_finding(const Project& project, const fuzz::Failure& finding,
                                  const traces::Trace* trace) {
  const bool is_of_bank = finding.cause.property == trial::kNobodyPaysTwice;
  const std::string first_word =
      is_of_bank && trace != nullptr
          ? payer_in(*trace)
          : finding.message.substr(0, finding.message.find_first_of(" :"));
  const Service* bank = nullptr;
  for (const Service& service : project.services) {
    if (std::ranges::count(service.machines, first_word) != 0) {
      return &service;
    }
    bank = service.is_bank && is_of_bank ? &service : bank;
  }
  const auto named = std::ranges::find_if(project.services, [&](const Service& service) {
    return story::names(finding.message, service.machines.front());
  });
  return bank != nullptr || named == project.services.end() ? bank : &*named;
}

}  // namespace

runs::SourcePlace place_of_finding(const Project& project, const fuzz::Failure& finding,
                                   const traces::Trace* trace) {
  if (trace != nullptr) {
    if (const std::optional<runs::SourcePlace> place = place_of_assertion(project, *trace)) {
      return *place;
    }
  }
  const auto check = std::ranges::find(project.checks, finding.cause.property, &RowQuery::name);
  if (check != project.checks.end()) {
    return {.file = from_working_folder(check->file), .line = check->line};
  }
  const Service* const service = service_of_finding(project, finding, trace);
  return {.file = from_working_folder(service == nullptr ? project.file : service->file),
          .line = service == nullptr ? 1 : service->line};
}

}  // namespace compose
