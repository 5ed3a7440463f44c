// The commands of the debugger.
#pragma once

#include <memory>
#include <string>

#include "traces/commands/debug/session.h"

namespace commands::debug {

class Debugger {
 public:
  explicit Debugger(const runs::System& system) : system_(system) {}

  // Carries out one line and prints the result. Errors: faults::InputError, after which the
  // debugger is as it was.
  void execute(const std::string& line);
  void load(const std::string& file);
  bool is_over() const { return is_over_; }
  // The machine on which a command of `exec` waits for input, which execute() then gives it. Empty:
  // none does.
  const std::string& attached_to() const { return attached_to_; }
  // Ends the input of that command.
  void detach();

 private:
  struct Command {
    const char* name;
    const char* arguments;
    const char* help;
    void (Debugger::*act)(const std::string& arguments);
  };
  static const std::vector<Command>& commands();

  // In moves.cc.
  void go(const std::string& target);
  void step(const std::string& arguments) { move(arguments, true); }
  void back(const std::string& arguments) { move(arguments, false); }
  void move(const std::string& arguments, bool forwards);
  void list(const std::string& count);
  void show_cursor();
  // In views.cc.
  void hosts(const std::string&);
  void messages(const std::string& host);
  void tasks(const std::string& host);
  void files(const std::string& host);
  void sql(const std::string& arguments);
  void watch(const std::string& arguments);
  void plan(const std::string&);
  void gdb(const std::string& arguments);
  // In exec.cc.
  void exec(const std::string& arguments);
  void watch_command(const std::string& arguments);
  void talk_to_command(const faults::Json& question);
  // In debugger.cc.
  void why(const std::string&);
  void shrink(const std::string& budget);
  void remove(const std::string& fault);
  void add(const std::string& fault);
  void save(const std::string& file);
  void help(const std::string& name);
  void quit(const std::string&) { is_over_ = true; }
  // Goes on at the same time in the run of another recipe.
  void change_to(const traces::Trace& recipe);
  void show_verdict();
  Session& session();

  const runs::System& system_;
  std::unique_ptr<Session> session_;
  bool is_over_ = false;
  std::string attached_to_;
};

// The first word of a text, and the rest, both without the white space around them.
std::pair<std::string, std::string> first_word(const std::string& text);

}  // namespace commands::debug
