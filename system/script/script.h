// A JavaScript file in an engine of its own (Duktape, which knows ECMAScript 5). It is
// deterministic: the engine has neither a clock nor random numbers.
//
// Limits: whole numbers must be below 2^53 (`values.h`). A member that a returned object does not
// have keeps the value that the struct gives it.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "system/script/values.h"

namespace script {

// A compiled file. Engines start from it several times faster than from the text.
class Program {
 public:
  // `name` is for error messages. Errors: std::runtime_error with the name, the line and what is
  // wrong there.
  Program(std::string name, std::string_view text);

  const std::string& name() const { return name_; }
  const std::string& bytecode() const { return bytecode_; }

 private:
  std::string name_;
  std::string bytecode_;
};

class Script {
 public:
  // Runs the text, which defines the functions that can be called. `name` is for error messages.
  // Errors of all: std::runtime_error with the name, the line and what is wrong there.
  Script(std::string name, std::string_view text);
  explicit Script(const Program& program);
  // Calls a function. Arguments and result are texts, numbers, vectors, and structs described with
  // Boost.Describe. A result of another type is an error, too.
  template <class Result, class... Arguments>
  Result call(const char* function, const Arguments&... arguments) {
    duk_get_global_string(engine(), function);
    (push(engine(), arguments), ...);
    run(sizeof...(arguments));
    return take<Result>(function);
  }
  ~Script();
  Script(const Script&) = delete;
  Script& operator=(const Script&) = delete;

 private:
  struct Engine;
  duk_context* engine() const;
  // Calls the function below its `count` arguments, and replaces them by its result.
  void run(std::size_t count);
  template <class Result>
  Result take(const char* function) {
    Result result{};
    try {
      read(engine(), result);
    } catch (const ValueError& error) {
      fail(std::string(function) + " returned another value: " + error.what());
    }
    duk_pop(engine());
    return result;
  }
  // Empties the stack.
  [[noreturn]] void fail(const std::string& what);

  const std::string name_;
  const std::unique_ptr<Engine> engine_;
};

}  // namespace script
