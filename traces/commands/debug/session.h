// A run in the debugger, with a cursor. Moving the cursor costs nothing: a process is brought to
// its moment only when somebody asks for the state. Errors everywhere: faults::InputError.
#pragma once

#include <memory>
#include <string>

#include "traces/commands/debug/lines.h"
#include "traces/commands/debug/query.h"

namespace commands::debug {

class Session {
 public:
  // Runs the recipe once. The cursor is at the start. `system` outlives the session.
  Session(const runs::System& system, const traces::Trace& recipe);
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  const Rerun& run() const { return run_; }
  Lines& lines() { return lines_; }

  // How many lines lie behind the cursor.
  std::size_t passed() const { return passed_; }
  story::Time_us now_us() const { return now_us_; }
  // Directly after so many lines.
  void go_to_line(std::size_t passed);
  // After all that happens up to this time.
  void go_to_time(story::Time_us at_us);

  // A question of state.h.
  std::string ask(const faults::Json& question);
  // The host and the file that HOST or HOST:FILE means.
  std::pair<std::string, std::string> database(const std::string& text);
  Answer query_at_cursor(const std::string& host, const std::string& file, const std::string& sql);
  // Moves to the first moment at which the answer is another one, and returns it. Null: there is
  // none, and the cursor has stayed.
  std::optional<Answer> go_to_change(const std::string& host, const std::string& file,
                                     const std::string& sql);
  // The machine with this name, or the first replica of this service.
  std::string machine_of(const std::string& name) const;
  // Begins a branch at the cursor, which ask_branch() then asks. No other question may come, and
  // the cursor may not move, until end_branch().
  void begin_branch();
  std::string ask_branch(const faults::Json& question);
  void end_branch() { replays_.end_branch(); }
  // Errors: if there is no such host.
  const std::string& checked_host(const std::string& name) const;

 private:
  void reach();
  Answer query_now(const std::string& host, const std::string& file, const std::string& sql);

  const Rerun run_;
  Lines lines_;
  traces::Replays replays_;
  std::size_t passed_ = 0;
  story::Time_us now_us_ = 0;
  traces::Stop stop_{.events = 0};
};

}  // namespace commands::debug
