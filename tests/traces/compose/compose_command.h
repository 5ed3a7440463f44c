// A fixture that writes a Compose file whose services are shell scripts, and runs `drawproof` on
// it.
#pragma once

#include <gtest/gtest.h>
#include <algorithm>

#include <filesystem>

#include "system/input/input.h"
#include "tests/support/directories.h"
#include "tests/traces/program.h"

namespace compose_command_test {

using cli_test::Ended;

class ComposeCommand : public testing::Test {
 protected:
  // `keys`: further members of a flow map.
  void add(const std::string& name, const std::string& script, const std::string& keys = "") {
    folder_.write(name + ".sh", script);
    services_ +=
        "  " + name + ": {command: sh /app/" + name + ".sh, volumes: [.:/app], " + keys + "}\n";
  }
  void client(const std::string& name, const std::string& script) {
    add(name, script, "x-drawproof: {role: client}");
  }
  // A line of shell that appends an assertion.
  static std::string asserts(const std::string& type, const std::string& members) {
    return R"(echo '{"antithesis_assert": {"message": "claim", "assert_type": ")" + type + "\", " +
           members + "}}' >>$ANTITHESIS_OUTPUT_DIR/sdk.jsonl\n";
  }
  // It fails when a crash comes between its two writes.
  void add_fragile_server() {
    top_ = "x-drawproof: {duration: 10s, faults: [crash]}\n";
    add("server", "if [ -e /busy ]; then\n" + asserts("reachability", R"("must_hit": false)") +
                      "fi\nwhile :; do : >/busy; sleep 2; rm /busy; sleep 1; done");
  }

  // Takes a project of false_passes/ instead.
  void copy(const std::string& project) {
    std::filesystem::copy(
        support::source_directory() + "/tests/traces/compose/false_passes/" + project,
        folder_.path(), std::filesystem::copy_options::recursive);
  }
  void edit(const std::string& file, const std::string& from, const std::string& to) {
    std::string text = read(file);
    folder_.write(file, text.replace(text.find(from), from.size(), to));
  }

  // Its exit code must be `code`, and its output must have the texts in their order.
  Ended expect(std::vector<std::string> words, int code,
               const std::vector<std::string>& texts = {}) {
    fix_seeds(words);
    if (!services_.empty()) {
      folder_.write("compose.yaml", top_ + "services:\n" + services_ + accepted_);
    }
    Ended ended = cli_test::run_program(cli_test::drawproof(), words, 0, {}, {folder_.path(), ""});
    const std::string all = ended.err + ended.out;
    EXPECT_EQ(ended.code, code) << words.front() << ": " << all;
    std::size_t at = 0;
    for (const std::string& text : texts) {
      EXPECT_NE(at = all.find(text, at), std::string::npos) << text << " in " << all;
    }
    return ended;
  }
  Ended expect_calm(int code, const std::vector<std::string>& texts) {
    return expect({"test", "compose.yaml", "--seed", "1", "--no-faults"}, code, texts);
  }
  Ended expect_of_seeds(int code, const std::vector<std::string>& texts = {}) {
    return expect({"test", "compose.yaml", "--seeds", "1..12"}, code, texts);
  }

  std::string read(const std::string& name) const {
    return input::read_text_file(folder_.file(name), 1 << 26);
  }

  // A campaign of seeds would take its first seed from the clock. Each one gets other seeds,
  // because it would otherwise continue the one before it.
  void fix_seeds(std::vector<std::string>& words) {
    const auto has_word = [&](const char* word) { return std::ranges::count(words, word) > 0; };
    if (words.front() == "fuzz" && has_word("--runs") && !has_word("--seed-base") &&
        !has_word("--resume") && !has_word("--search")) {
      words.insert(words.begin() + 1, {"--seed-base", std::to_string(1 + (100 * campaigns_++))});
    }
  }

  int campaigns_ = 0;
  support::Folder folder_;
  std::string top_;
  std::string services_;
  // Most projects here show one feature, and are no complete test of a shop. The tests of verdicts
  // clear this.
  std::string accepted_ =
      "---\nx-drawproof: {accept: [no_check, no_write, unchecked_rows, no_fault]}\n";
};

// Sets a variable of the environment while it lives.
class Variable {
 public:
  Variable(const char* name, const std::string& value) : name_(name) {
    ::setenv(name, value.c_str(), 1);
  }
  ~Variable() { ::unsetenv(name_); }
  Variable(const Variable&) = delete;
  Variable& operator=(const Variable&) = delete;

 private:
  const char* const name_;
};

inline bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

}  // namespace compose_command_test
