// A run of a shop that a test writes call by call.
#pragma once

#include <gtest/gtest.h>

#include "tests/traces/story/recorded_calls.h"
#include "traces/explain/timeline.h"

namespace run_diff_test {

using Texts = std::vector<std::string>;

class PaperRun {
 public:
  enum Host : std::uint8_t { kUser, kShop, kDatabase, kProvider };

  PaperRun() {
    recorded_.add_host({"user", "user", ""});
    for (const char* const name : {"shop-1", "db", "provider"}) {
      recorded_.add_host({name, "server", ""});
    }
    recorded_.send({1, kShop, kDatabase}, calls_test::pg::login());
  }

  // `work` makes the calls of the shop for it.
  void request(const std::string& path, const std::function<void()>& work,
               const std::string& answer = calls_test::kHttpOk) {
    const calls::Endpoints ends{.connection = ++connections_, .caller = kUser, .callee = kShop};
    recorded_.send(ends, {calls_test::ask(calls_test::post(path, ""))});
    work();
    recorded_.send(ends, {calls_test::reply(answer)});
  }
  void select(const std::string& statement, const std::string& cell) {
    sql(statement, calls_test::pg::row({cell}));
  }
  void change(const std::string& statement, const std::string& answer = "UPDATE 1") {
    sql(statement, calls_test::pg::complete(answer));
  }
  // The statements between these two are one transaction.
  void begin() {
    status_ = 'T';
    change("BEGIN", "BEGIN");
  }
  void commit() {
    status_ = 'I';
    change("COMMIT", "COMMIT");
  }
  void charge(const std::string& order, const std::string& key, const std::string& id) {
    const std::string form = "amount=5&metadata%5Border%5D=" + order;
    const std::string body = R"({"id": ")" + id + "\"}";
    recorded_.send(
        {++connections_, kShop, kProvider},
        {calls_test::ask("POST /charges HTTP/1.1\r\nIdempotency-Key: " + key +
                         "\r\nContent-Length: " + std::to_string(form.size()) + "\r\n\r\n" + form),
         calls_test::reply("HTTP/1.1 200 OK\r\nContent-Length: " + std::to_string(body.size()) +
                           "\r\n\r\n" + body)});
  }
  void fetch(const std::string& path, const std::string& body) {
    recorded_.send({++connections_, kShop, kProvider},
                   {calls_test::ask(calls_test::post(path, "")),
                    calls_test::reply("HTTP/1.1 200 OK\r\nContent-Length: " +
                                      std::to_string(body.size()) + "\r\n\r\n" + body)});
  }
  // At the end of the run.
  void print(Host host, const Texts& lines) {
    for (const std::string& line : lines) {
      printed_.emplace_back(host, line);
    }
  }

  // Call it once.
  run_diff::RunWithCalls finish() {
    story_ = recorded_.finish({});
    story_.narration.is_told_by_calls = true;
    for (const auto& [host, line] : printed_) {
      story_.events.push_back({.at_us = story_.end_us,
                               .host = host,
                               .name = "trial.told",
                               .fields = faults::Json{{"text", "prints \"" + line + "\""}}.dump(),
                               .printed = line});
    }
    calls_ = story::call_rows(story_);
    return {.story = story_, .calls = calls_};
  }

 private:
  void sql(const std::string& statement, const std::string& answer) {
    recorded_.send({1, kShop, kDatabase},
                   {calls_test::ask(calls_test::pg::query(statement)),
                    calls_test::reply(answer + calls_test::pg::ready(status_))});
  }

  calls_test::RecordedCalls recorded_;
  std::uint64_t connections_ = 1;
  char status_ = 'I';  // of the database's connection, as PostgreSQL reports it
  std::vector<std::pair<Host, std::string>> printed_;
  story::Story story_;
  std::vector<story::CallRow> calls_;
};

}  // namespace run_diff_test
