#include "traces/story/call_messages.h"

#include <gtest/gtest.h>

#include "tests/traces/story/recorded_calls.h"
#include "traces/story/answers.h"
#include "traces/story/window.h"

namespace call_messages_test {
namespace {

using namespace calls_test;
using Lines = std::vector<std::string>;

story::Story story_of(const Conversation& conversation, traces::Redactor redactor = {}) {
  RecordedCalls run(std::move(redactor));
  run.add_host({"a", "server", ""});
  run.add_host({"b", "server", ""});
  run.send({.connection = 1, .caller = 0, .callee = 1}, conversation);
  return run.finish({});
}

Lines messages_of(const Conversation& conversation) {
  const story::Story story = story_of(conversation);
  const story::Answers answers(story);
  Lines lines;
  for (const story::Message& message : story.messages) {
    lines.push_back(message.kind + " " + message.label +
                    (answers.lacks(lines.size()) ? ", unanswered" : ""));
  }
  return lines;
}

TEST(CallMessages, TheFirstMessageOfARequestOrAnswerHasItsWords) {
  EXPECT_EQ(messages_of({ask("POST /a HTTP/1.1\r\nContent-Length: 2\r\n\r\n"), ask("{}"),
                         reply(kHttpOk), ask("GET /b HTTP/1.1\r\n\r\n")}),
            (Lines{"request POST /a", "data \"{}\"", "reply 200 OK to POST /a",
                   "request GET /b, unanswered"}));
}

TEST(CallMessages, RequestsThatOneMessageAnswersAreNotCalledUnanswered) {
  EXPECT_EQ(messages_of({ask(redis({"GET", "a"}) + redis({"GET", "b"})), ask(redis({"PING"})),
                         reply(":1\r\n:2\r\n+PONG\r\n"), ask(redis({"SUBSCRIBE", "news"}))}),
            (Lines{"request GET a; GET b", "data PING",
                   "reply (1) to GET a; (2) to GET b; PONG to PING", "data SUBSCRIBE news"}));
}

TEST(CallMessages, ALabelKeepsUnicodeAndHasTheFirstCalls) {
  const std::string ping = redis({"PING"});
  EXPECT_EQ(messages_of({ask(redis({"SET", "k", "caf\u00e9\n"}) + ping + ping + ping + ping)}),
            Lines{"request SET k caf\u00e9 ; PING; PING; 2 more, unanswered"});
}

TEST(CallMessages, AnUnknownProtocolIsShownAsText) {
  EXPECT_EQ(messages_of({ask("put 1\r\nx"), reply("\1\2")}),
            (Lines{"data \"put 1\"", "data 2 bytes"}));
}

TEST(CallMessages, ASecretThatTwoMessagesShareIsInNeither) {
  traces::Redactor redactor;
  redactor.add("first-half+second-half", "${WORD}");
  const std::string query = pg::query("SELECT first-half+second-half\n");
  const story::Story story = story_of(
      pg::login() + Conversation{ask(query.substr(0, 22)), ask(query.substr(22))}, redactor);
  EXPECT_EQ(story.messages.at(2).label, "SELECT ${WORD} ");
  EXPECT_EQ(story.messages.at(3).label, "\"${WORD}\"");
  for (const story::Message& message : story.messages) {
    EXPECT_EQ((message.label + message.detail).find("half"), std::string::npos);
  }
}

TEST(CallMessages, AWindowOfAStoryHasNoCalls) {
  const story::Story whole = story_of({ask("GET / HTTP/1.1\r\n\r\n"), reply(kHttpOk)});
  EXPECT_EQ(whole.calls->size(), 1U);
  EXPECT_EQ(story::within(whole, whole.messages.back().sent_us, whole.end_us).calls, nullptr);
}

}  // namespace
}  // namespace call_messages_test
