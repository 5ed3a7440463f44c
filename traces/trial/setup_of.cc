#include "traces/trial/setup_of.h"

#include "traces/trial/branch_steps.h"
#include "traces/trial/compiled_system.h"
#include "traces/trial/engine/fault_space.h"

namespace trial {
namespace {

// A trial whose author has filled in the released Source. `drawproof` itself makes none.
class SourceSystem final : public SetupSystem {
 public:
  SourceSystem(Setup setup, const Source& source, const std::string& called_as)
      : SetupSystem(std::move(setup), called_as), source_(source) {
    name = "drawproof";
    file = source.file;
    command = source.command;
    content = source.content;
    checks = source.checks;
    warnings = source.warnings;
    has_changed = source.has_changed;
    regressions = source.regressions;
    place_of = source.place_of;
    failed_run = fuzz::result_from_text(source.failed_run);
    if (const std::optional<Violation>& failure = source.set_up_failure) {
      set_up_failure = as_failure(*failure);
    }
    if (source.targets) {
      aim_at(*source.targets);
      has_orders = true;
    }
  }

  traces::Trace read(const std::string& trace_file) const override {
    traces::Trace trace = SetupSystem::read(trace_file);
    if (source_.on_read) {
      source_.on_read(trace);
    }
    return trace;
  }

  std::string advice_for(const traces::Trace& trace) const override {
    return source_.advice ? source_.advice(trace) : "";
  }

  fuzz::ReportContext context(const fuzz::Overview& overview) const override {
    fuzz::ReportContext context = SetupSystem::context(overview);
    context.program_version = source_.version;
    return context;
  }

  commands::FaultSpace fault_space(std::uint64_t seed) const override {
    commands::FaultSpace space = SetupSystem::fault_space(seed);
    const std::string& list = source_.place_of_kinds;
    space.scope.left_out = {"faults that a machine does not take",
                            "other orders of concurrent requests (--only orders)"};
    leave_out_missing_kinds(setup(), list.empty() ? "Trial::kinds" : list, space.scope);
    return space;
  }

 private:
  const Source& source_;
};

}  // namespace

Setup setup_of(const Trial& trial) {
  Setup setup{.name = trial.name,
              .about = trial.about,
              .begin = std::cref(trial.begin),
              .lasts = trial.lasts,
              .calm = trial.calm,
              .faults_from = trial.faults_from,
              .kinds = trial.kinds,
              .plan = trial.plan,
              .sometimes = trial.sometimes,
              .narration = trial.narration,
              .may_fork = trial.may_fork};
  if (trial.steps) {
    setup.steps = [&trial](simnet::Random& random, const fuzz::Branch& branch) {
      return branch_steps(trial, trial.steps(random), branch);
    };
  }
  if (const std::optional<Source>& source = trial.source) {
    setup.programs = {.member = source->member,
                      .noted = source->noted,
                      .redactor = source->redactor,
                      .boots = source->boots,
                      .may_prolong_faults = source->targets && source->targets->may_prolong_faults};
    setup.watched = source->targets;
  }
  return setup;
}

std::unique_ptr<SetupSystem> own_system_of(const Trial& trial, const std::string& called_as) {
  if (trial.source) {
    return std::make_unique<SourceSystem>(setup_of(trial), *trial.source, called_as);
  }
  return std::make_unique<CompiledSystem>(trial, setup_of(trial), called_as);
}

}  // namespace trial
