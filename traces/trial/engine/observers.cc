#include "traces/trial/engine/observers.h"

#include <algorithm>
#include <stdexcept>

#include "system/text/json_text.h"
#include "traces/explain/delay_race.h"
#include "traces/story/call_messages.h"
#include "traces/trial/recipe.h"

namespace trial {

Observers::Observers(Run& run, const Play& how)
    : world_(run.world()),
      run_(run),
      how_(&how),
      recorder_([this](std::string_view bytes, std::uint16_t, bool) {
        return story::as_text(bytes, run_.redactor());
      }) {}

bool Observers::needs_calls(const Setup& setup, const traces::Trace& recipe) const {
  return setup.programs || how_->seen != nullptr ||
         recipe.scenario.contains(orders::kOrderMember) ||
         std::ranges::any_of(recipe.plan.faults,
                             [](const faults::Fault& fault) { return fault.at_call.has_value(); });
}

void Observers::watch_calls() {
  watch_.emplace(world_, run_.redactor());
  run_.on_lock(std::bind_front(&calls::Live::add_lock, &watch_->live()));
}

// A snapshot of the start-up has no gate, so that part must not meet one.
void Observers::set_up_gate(orders::Order order) {
  const auto is_final = [this, clients = order.clients](simnet::HostId id) {
    const std::string& host = world_.host(id).name();
    return run_.machines().at(host).client && std::ranges::count(clients, host) == 0;
  };
  if (how_->steering != nullptr && !how_->tells) {
    run_.on_told([this, is_final](const Told& told) {
      if (is_final(told.host)) {
        final_state_ +=
            (final_state_.empty() ? "" : "; ") + world_.host(told.host).name() + " " + told.what;
      }
    });
  }
  gate_.emplace(world_, *watch_, run_.redactor(), std::move(order),
                how_->steering == nullptr ? orders::Steering() : *how_->steering);
  watch_->also_tell([this, is_final](const calls::Live::Passing& passing) {
    if (is_final(watch_->live().calls()[passing.index].caller)) {
      gate_->on_final_check();
    }
    if (!run_.is_starting_up()) {
      gate_->on_call(passing);
    }
  });
}

void Observers::resume_recording(const faults::Nemesis& nemesis) {
  is_recording_ = how_->tells;
  if (is_recording_) {
    recorder_.watch(world_, nemesis);
  } else {
    world_.set_tap(nullptr);
    run_.on_told({});
  }
}

void Observers::connect(const Setup& setup, faults::Nemesis& nemesis, const traces::Trace& recipe) {
  if (watch_ && needs_calls(setup, recipe)) {
    watch_->report_to(nemesis, [this] { return run_.holds_faults(); });
    for (const auto& [name, machine] : run_.machines()) {
      if (machine.is_provider) {
        watch_->add_provider(world_.find(name)->id());
      }
    }
  } else if (watch_) {
    watch_->stop();
  }
  if (std::optional<orders::Order> order = orders::order_in(recipe.scenario)) {
    set_up_gate(std::move(*order));
  }
}

void Observers::on_fault(const faults::Fault& fault, bool strikes) {
  if (is_recording_) {
    recorder_.add_fault(world_.now(), fault, strikes);
  }
  if (watch_) {
    watch_->on_fault(fault, strikes);
  }
}

void Observers::stop() {
  watch().stop();
  if (gate_) {
    gate_->stop();
  }
}

void Observers::disconnect() {
  gate_.reset();
  watch_.reset();
}

void Observers::record(const story::Narration& narration, const faults::Nemesis& nemesis) {
  is_recording_ = true;
  for (const auto& host : world_.hosts()) {
    const auto machine = run_.machines().find(host->name());
    const bool client = machine != run_.machines().end() && machine->second.client;
    recorder_.add_host({.name = host->name(),
                        .role = client ? "user" : "server",
                        .region = host->region(),
                        .is_final_check = client && machine->second.is_final_check});
  }
  recorder_.watch(world_, nemesis);
  recorder_.record_calls(calls_,
                         [this](story::Story& story) { describe_calls(story, run_.redactor()); });
  recorder_.story().narration = narration;
  if (!narration.kind) {  // a scene reports only what matters
    recorder_.story().narration.kind = [](std::string_view) {
      return story::EventKind{.weight = 7, .decides = true};
    };
  }
  run_.on_told([this](Told told) {
    const bool is_named = !told.fields.is_null();
    recorder_.add_event(told.at, told.host - 1, is_named ? told.what : "trial.told",
                        traces::dumped(is_named ? told.fields : faults::Json{{"text", told.what}}));
    recorder_.story().events.back().printed = told.printed;
    if (how_->on_event) {
      how_->on_event(told.at, world_.host(told.host).name(), recorder_.story().events.back().name);
    }
    if (how_->on_told) {
      told.what = words_of(recorder_.story(), recorder_.story().events.back());
      how_->on_told(world_.hosts()[told.host - 1]->name(), told);
    }
  });
}

aim::Watch& Observers::watch() {
  if (!watch_) {
    throw std::logic_error("the calls of this run are not watched");
  }
  return *watch_;
}

const std::vector<calls::Call>& Observers::calls() {
  static const std::vector<calls::Call> kUnwatched;
  return watch_ ? watch_->live().calls() : kUnwatched;
}

void Observers::report(const Setup& setup, traces::Trace& trace) {
  if (how_->seen != nullptr && watch_ && setup.watched) {
    *how_->seen = watch_->seen(*setup.watched, simnet::Time(lasts(trace.scenario)));
    if (setup.on_watched) {
      setup.on_watched(*watch_);
    }
  }
  if (gate_ && how_->steering != nullptr) {
    how_->steering->record = gate_->record();
    how_->steering->record.final_state = final_state_;
    trace.scenario[orders::kOrderMember] = to_json(gate_->order());
  }
}

story::Story Observers::tell(const Setup& setup, const traces::Trace& trace,
                             std::vector<Violation> violations) {
  for (Violation& violation : violations) {
    story::Violation told;
    told.at_us = told.last_us = traces::microseconds(violation.at);
    told.property = told.statement = std::move(violation.property);
    told.what = std::move(violation.what);
    told.named = std::move(violation.names);
    recorder_.story().violations.push_back(std::move(told));
  }
  for (story::Span& span : recorder_.story().spans) {
    if (span.family == "disk") {  // it has the name of a file
      span.detail = run_.cleaned(span.detail);
    }
  }
  if (const std::vector<faults::Fault>& faults = trace.plan.faults; gate_ && faults.empty()) {
    recorder_.story().race = gate_->race();
  } else if (watch_ && std::ranges::all_of(faults, aim::only_delays)) {
    recorder_.story().race = race_of_delays(*watch_, world_, run_.redactor());
  }
  recorder_.story().redactor = std::make_shared<traces::Redactor>(run_.redactor());
  story::Recipe recipe;
  recipe.scenario = setup.name;
  recipe.about =
      trace.verdict.outcome == traces::Outcome::unsupported ? trace.verdict.message : setup.about;
  recipe.seed = trace.seed;
  recipe.digest = traces::hex(trace.verdict.digest);
  recipe.outcome = to_string(trace.verdict.outcome);
  recipe.note = trace.note;
  recipe.faults = trace.plan.faults.size();
  recipe.is_branch = std::ranges::any_of(trace.tape, simnet::Tape::is_reseed);
  return recorder_.finish(std::move(recipe), world_.now());
}

}  // namespace trial
