// What becomes of a guest's text before it is reported.
#include <gtest/gtest.h>

#include "properties/engine/runs/signature.h"
#include "properties/engine/trace/trace.h"
#include "system/text/plain_text.h"
#include "system/text/redactor.h"
#include "traces/story/call_messages.h"

namespace guest_text_test {
namespace {

using fuzz::signature_of;
using traces::plain_text;

TEST(PlainText, DropsEscapeSequencesAndKeepsTheText) {
  EXPECT_EQ(plain_text("\x1b[1;31merror\x1b[0m\x1b[?25l\x1b(B in\tred\r"), "error in red");
  EXPECT_EQ(plain_text("\x1b]8;;http://a\x1b\\link\x1b]8;;\a."), "link.");
  EXPECT_EQ(plain_text("\x1b]never ends"), "never ends");
  EXPECT_EQ(plain_text("cut \x1b["), "cut ");
  EXPECT_EQ(plain_text("\a\x7f\u009b \x9b é"), "??? � é");
}

traces::Redactor redactor_for(const std::string& value) {
  traces::Redactor redactor;
  redactor.add(value, "${WORD}");
  return redactor;
}

TEST(Redactor, FindsAValueInItsEscapedForms) {
  const traces::Redactor redactor = redactor_for(R"(a b/"c'\d)");
  for (const std::string form :
       {R"(a b/"c'\d)", "a+b%2F%22c%27%5cd", R"(a b\/\"c'\\d)", R"(a\x20b/\u0022c''\d)"}) {
    EXPECT_EQ(redactor.redacted("<" + form + form + ">"), "<${WORD}${WORD}>") << form;
  }
  EXPECT_EQ(redactor.redacted(R"(a b/"c'\e %)"), R"(a b/"c'\e %)");
}

TEST(Redactor, AShortValueCountsOnlyAsAWordAndNothingIsReplacedTwice) {
  const traces::Redactor redactor = redactor_for("WORD");
  EXPECT_EQ(redactor.redacted(redactor.redacted("WORD, not SWORD")), "${WORD}, not SWORD");
}

TEST(Redactor, TheLongerOfTwoValuesWins) {
  traces::Redactor redactor = redactor_for("secret");
  redactor.add("secret-and-more", "${MORE}");
  EXPECT_EQ(redactor.redacted("secret-and-more secret"), "${MORE} ${WORD}");
}

TEST(Redactor, AMessageShowsNoPartOfAValueThatIsCut) {
  const traces::Redactor redactor = redactor_for("first-half+second-half");
  EXPECT_EQ(story::as_text("AUTH first-half", redactor).detail, "AUTH ${WORD}");
  EXPECT_EQ(story::as_text("+second-half!", redactor).detail, "${WORD}!");
  const std::string filler(390, '.');
  EXPECT_EQ(story::as_text(filler + "first-half+second-half", redactor).detail, filler + "${WORD}");
}

TEST(Redactor, NeitherPartIsShownOfAnEscapedValueThatIsCut) {
  const traces::Redactor redactor = redactor_for("line\none/line\ntwo");
  EXPECT_EQ(redactor.redacted_piece(R"({"key": "line\none%2Fli)"), R"({"key": "${WORD})");
  EXPECT_EQ(redactor.redacted_piece(R"({"key": "line\none%2)"), R"({"key": "${WORD})");
  EXPECT_EQ(redactor.redacted_piece(R"(ne\ntwo"})"), R"(${WORD}"})");
  EXPECT_EQ(redactor.redacted_piece(R"(two line\n)"), R"(two line\n)");
}

TEST(Signature, IgnoresNumbersAndIds) {
  for (const auto& [one, other] : std::initializer_list<std::pair<const char*, const char*>>{
           {"seats 1, 2, 3 are sold at 12:00:01.5", "seats 17 are sold at 9:30:00.25"},
           {"order 0a1b2c3d-abcd-4eee-8fff-0123456789ab",
            "order ffffffff-1234-4abc-aaaa-abcdefabcdef"},
           {"pi_3NqXkLm0aB is paid", "pi_AbQxZkRtWy is paid"},
           {R"({"buyer": "buyer7", "seats": [1, 2]})", R"({"buyer": "buyer12", "seats": [4]})"}}) {
    EXPECT_EQ(signature_of(one), signature_of(other));
  }
}

bool are_one_failure(const std::string& one, const std::string& other) {
  const auto verdict_of = [](const std::string& message) {
    traces::Verdict verdict;
    verdict.signature = "audit: " + signature_of(message);
    return verdict;
  };
  return same_failure(verdict_of(one), verdict_of(other));
}

TEST(Signature, TheNumberOfEqualComplaintsMakesNoOtherFailure) {
  const std::string one = "order7 has 1 charges and 0 tickets";
  std::string many = one;
  for (int i = 0; i < 100; ++i) {  // far beyond the length of a signature
    many += "; " + one;
    EXPECT_TRUE(are_one_failure(one, many)) << i;
  }
  EXPECT_TRUE(
      are_one_failure("Error: ['order1 is paid']", "Error: ['order1 is paid', 'o2 is paid']"));
  EXPECT_TRUE(are_one_failure("order1 owes 20", "order1 owes 20, order2 owes 30"));
  EXPECT_FALSE(are_one_failure(one, one + "; 5 of 4 seats are sold"));
  EXPECT_FALSE(are_one_failure(one, one + "; " + one + "; order8 has 1 charges and 0 seats"));
  EXPECT_FALSE(are_one_failure("charges: []", "charges: [20, 20]"));
  EXPECT_FALSE(are_one_failure("it is not paid", "it is not not paid"));
}

TEST(Signature, KeepsWordsWhereverTheyStand) {
  const std::string lead(200, '=');
  for (const auto& [one, other] : std::initializer_list<std::pair<std::string, std::string>>{
           {R"(after "oversold")", R"(after "undercharged")"},
           {R"({"message": "a refund is missing"})", R"({"message": "a seat is missing"})"},
           {"test_1_refund fails", "test_2_seats fails"},
           {"JSONDecodeError", "ZeroDivisionError"},
           {lead + " refund", lead + " seat"}}) {
    EXPECT_NE(signature_of(one), signature_of(other));
  }
  EXPECT_LT(signature_of(std::string(100'000, '!')).size(), 1000U);
}

}  // namespace
}  // namespace guest_text_test
