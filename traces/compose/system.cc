#include "traces/compose/system.h"

#include "properties/rows/subject.h"
#include "traces/compose/checks/checks.h"
#include "traces/compose/compose.h"
#include "traces/compose/targets.h"
#include "traces/story/retold.h"
#include "traces/trial/engine/fault_space.h"
#include "traces/trial/engine/program_scene.h"
#include "traces/trial/engine/reference_runs.h"

namespace compose {

namespace {

void hide_secrets(const trial::Programs& programs, traces::Trace& trace) {
  trace.verdict.message = programs.redactor.redacted(trace.verdict.message);
  for (traces::Abort& abort : trace.verdict.aborts) {
    abort.what = programs.redactor.redacted(abort.what);
  }
  for (const char* const member : {"variables", "secrets"}) {
    if (programs.noted.contains(member)) {
      trace.scenario[programs.member][member] = programs.noted.at(member);
    }
  }
}

}  // namespace

ComposeSystem::ComposeSystem(trial::Setup setup, const std::string& file,
                             const std::string& called_as)
    : SetupSystem(std::move(setup), called_as) {
  const trial::Programs& programs = this->setup().programs.value();
  about.name = "drawproof";
  about.source.file = file;
  about.typical_run_time = std::chrono::seconds(2);
  about.project = runs::Project{.file = file,
                                .member = programs.member,
                                .hide_secrets = std::bind_front(hide_secrets, programs)};
}

runs::Played ComposeSystem::play(const runs::Replay& replay) const {
  const auto inquiry =
      std::make_shared<trial::Inquiry>(trial::Inquiry{.question = {{kAskHistory, true}}});
  runs::Played played =
      replay.reads_rows
          ? SetupSystem(trial::with_inquiry(setup(), inquiry), about.program).play(replay)
          : SetupSystem::play(replay);
  if (played.retold) {
    played.retold->advice = advice_on_repeats(replay.trace);
    played.retold->history = inquiry->answer;
    played.retold->failed_rows =
        replay.trace.scenario.value(kScenarioMember, faults::Json::object())
            .value(rows::kSubjectMember, faults::Json());
  }
  return played;
}

runs::FaultSpace ComposeSystem::fault_space(std::uint64_t seed) const {
  runs::FaultSpace space = SetupSystem::fault_space(seed);
  space.scope.real = {"The programs of all services."};
  space.scope.left_out = {"faults that a machine does not take",
                          "other orders of concurrent requests under these faults"};
  leave_out_missing_kinds(setup(), "x-drawproof", space.scope);
  return space;
}

}  // namespace compose
