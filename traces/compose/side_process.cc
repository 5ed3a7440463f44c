#include "traces/compose/side_process.h"

#include "properties/engine/runs/finding.h"
#include "system/text/text.h"
#include "traces/compose/failures.h"

namespace compose {
namespace {

class SideOutput {
 public:
  SideOutput(trial::Run& run, const Replica& replica, std::string title)
      : run_(run), replica_(replica), title_(std::move(title)) {}

  void add(std::string_view text) {
    for (const char c : text) {
      if (c == '\n') {
        end_line();
      } else {
        unfinished_ += c;
      }
    }
  }

  std::optional<Failure> finish(int code) {
    if (!unfinished_.empty()) {
      end_line();
    }
    const std::string end = fmt::format("{} ends with code {}", title_, code);
    run_.tell(*replica_.host, "sees that " + end);
    if (code == 0) {
      return std::nullopt;
    }
    const std::string reason = lines_.reason();
    const std::string what = end + (reason.empty() ? "" : ", after \"" + reason + "\"");
    return Failure{.what = replica_.host->name() + ": " + what + gaps_of(run_, replica_),
                   .signature = fuzz::shape_of(what)};
  }

 private:
  void end_line() {
    run_.tell_printed(*replica_.host, unfinished_);
    lines_.add(run_.cleaned(std::exchange(unfinished_, {})));
  }

  trial::Run& run_;
  const Replica& replica_;
  const std::string title_;
  std::string unfinished_;
  LastLines lines_;
};

}  // namespace

std::function<void()> start_side_process(trial::Run& run, const Replica& replica,
                                         const std::string& title, guests::Started::Command command,
                                         OnSideEnd on_end) {
  const auto guest = replica.guest.lock();
  if (!guest || !*guest || replica.code) {
    return {};
  }
  const std::string shown = run.cleaned(title);
  run.tell(*replica.host, "starts " + shown);
  const auto output = std::make_shared<SideOutput>(run, replica, shown);
  const std::function<void()> kill = (*guest)->launch(
      std::move(command), [output](std::string_view text) { output->add(text); },
      [output, on_end = std::move(on_end)](int code) { on_end(code, output->finish(code)); });
  return [kill, alive = replica.guest] {
    if (!alive.expired()) {
      kill();
    }
  };
}

}  // namespace compose
