#include "traces/compose/system.h"

#include "traces/compose/checks/checks.h"
#include "traces/compose/compose.h"
#include "traces/compose/targets.h"
#include "traces/rows/subject.h"
#include "traces/trial/engine/fault_space.h"
#include "traces/trial/engine/program_scene.h"
#include "traces/trial/engine/reference_runs.h"

namespace compose {

ComposeSystem::ComposeSystem(trial::Setup setup, const std::string& called_as)
    : SetupSystem(std::move(setup), called_as) {
  name = "drawproof";
  has_orders = has_rows = true;
}

// Release 0.3.0 has stored secrets in traces.
traces::Trace ComposeSystem::read(const std::string& trace_file) const {
  traces::Trace trace = SetupSystem::read(trace_file);
  const trial::Programs& programs = setup().programs.value();
  trace.verdict.message = programs.redactor.redacted(trace.verdict.message);
  for (traces::Abort& abort : trace.verdict.aborts) {
    abort.what = programs.redactor.redacted(abort.what);
  }
  for (const char* const member : {"variables", "secrets"}) {
    if (programs.noted.contains(member)) {
      trace.scenario[programs.member][member] = programs.noted.at(member);
    }
  }
  return trace;
}

std::string ComposeSystem::advice_for(const traces::Trace& trace) const {
  return advice_on_repeats(trace);
}

std::optional<std::string> ComposeSystem::tell_with_rows(const traces::Trace& trace,
                                                         const std::string& trace_file,
                                                         const RetellingWithRows& write) const {
  const auto inquiry =
      std::make_shared<trial::Inquiry>(trial::Inquiry{.question = {{kAskHistory, true}}});
  const trial::SetupSystem asked(trial::with_inquiry(setup(), inquiry), program);
  return asked.tell(trace, trace_file,
                    [&](commands::Retold& retold) { return write(retold, inquiry->answer); });
}

faults::Json ComposeSystem::rows_named_in(const traces::Trace& failure) const {
  return failure.scenario.value(kScenarioMember, faults::Json::object())
      .value(rows::kSubjectMember, faults::Json());
}

fuzz::ReportContext ComposeSystem::context(const fuzz::Overview& overview) const {
  fuzz::ReportContext context = SetupSystem::context(overview);
  context.program_version = version_in_reports;
  return context;
}

commands::FaultSpace ComposeSystem::fault_space(std::uint64_t seed) const {
  commands::FaultSpace space = SetupSystem::fault_space(seed);
  space.scope.real = {"The programs of all services."};
  space.scope.left_out = {"faults that a machine does not take",
                          "other orders of concurrent requests under these faults"};
  leave_out_missing_kinds(setup(), "x-drawproof", space.scope);
  return space;
}

}  // namespace compose
