#include "traces/trial/engine/reference_runs.h"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <utility>

#include "properties/engine/processes/apart.h"
#include "properties/engine/trace/writer.h"
#include "system/text/json_text.h"
#include "traces/trial/engine/boots.h"
#include "traces/trial/engine/playing.h"
#include "traces/trial/engine/program_scene.h"
#include "traces/trial/engine/scenario.h"

namespace trial {
namespace {

faults::Json answer_of(const Setup& setup, const traces::Trace& recipe,
                       const faults::Json& question) {
  const auto inquiry = std::make_shared<Inquiry>(Inquiry{.question = question});
  play(with_inquiry(setup, inquiry), {.recipe = &recipe, .drops_trace_that_holds = true});
  return std::move(inquiry->answer);
}

// Each request comes over a channel of its own, because the run that asks may have forks.
void stand_by(Setup setup, const traces::Channel& requests) {
  if (setup.programs) {
    setup.programs->memo.reset();  // a reference run asks for no other
  }
  for (traces::Channel asker; requests.receive(&asker); asker = {}) {
    const faults::Json request = faults::Json::parse(asker.receive().value_or("[]"));
    if (request.empty()) {
      continue;
    }
    const traces::Trace recipe =
        traces::trace_from_json(request.at(0), "trace", scenario_reader(setup));
    prepare_start_up(setup, {.recipe = &recipe});
    const auto run = [&] { return traces::dumped(answer_of(setup, recipe, request.at(1))); };
    const std::optional<std::string> answer = traces::Apart(run).wait();
    // Once more if its process has died, which may be a mishap of the host.
    asker.send(answer ? *answer : traces::Apart(run).wait().value_or("null"));
  }
}

}  // namespace

ReferenceRuns::ReferenceRuns(const Setup& setup, const Play& how)
    : memo_(setup.programs ? setup.programs->memo : nullptr), owner_(getpid()) {
  std::pair<traces::Channel, traces::Channel> ends = traces::Channel::make();
  Boots* const boots = setup.boots();
  const bool moves_snapshot = boots != nullptr && boots->moves_own_snapshot(setup, how);
  const traces::Child child = traces::start_child([&](int) {
    std::signal(SIGINT, SIG_IGN);  // the run that asks decides
    ends.first = {};
    if (moves_snapshot) {
      boots->copy_snapshot(setup, how);
      ends.second.send("");
    }
    stand_by(setup, ends.second);
  });
  close(child.answer);
  standby_ = child.pid;
  ends.second = {};
  channel_ = std::move(ends.first);
  if (moves_snapshot) {
    channel_.receive();
  }
}

ReferenceRuns::~ReferenceRuns() {
  if (owner_ == getpid()) {
    kill(standby_, SIGKILL);
    while (waitpid(standby_, nullptr, 0) < 0 && errno == EINTR) {
    }
  }
}

std::optional<faults::Json> ReferenceRuns::ask(const traces::Trace& recipe,
                                               const faults::Json& question) const {
  const std::string request =
      traces::dumped(faults::Json::array({traces::to_json(recipe), question}));
  std::optional<std::string> text = memo_->find(request);
  if (!text) {
    std::pair<traces::Channel, traces::Channel> ends = traces::Channel::make();
    take_request(ends.second);
    ends.second = {};
    ends.first.send(request);
    text = ends.first.receive().value_or("null");
    if (text != "null") {
      memo_->add(request, *text);
    }
  }
  faults::Json answer = faults::Json::parse(*text);
  return answer.is_null() ? std::nullopt : std::optional(std::move(answer));
}

Setup with_inquiry(Setup setup, std::shared_ptr<Inquiry> inquiry) {
  if (setup.programs) {
    setup.programs->inquiry = std::move(inquiry);
  }
  return setup;
}

}  // namespace trial
