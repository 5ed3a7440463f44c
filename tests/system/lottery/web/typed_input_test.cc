// Numbers, amounts, names and passwords as people type them.
#include <gtest/gtest.h>

#include "system/lottery/accounts/accounts.h"
#include "system/lottery/accounts/complaints.h"
#include "system/lottery/web/forms.h"
#include "tests/system/lottery/services_world.h"
#include "tests/system/lottery/web/plain_passwords.h"

namespace lottery_test {
namespace {

TEST(TypedInput, ANumberKeepsItsDigits) {
  for (const char* typed : {"095612", " 095 612", "09 56 12 ", "09-56-12", "095\u00a0612",
                            "\uff10\uff19\uff15\uff16\uff11\uff12"}) {
    EXPECT_EQ(number_in(typed), "095612") << typed;
  }
  EXPECT_EQ(number_in("12345x"), "12345x");
}

TEST(TypedInput, ALongTextIsNotNormalized) {
  EXPECT_EQ(number_in(std::string(1001, 'A')), std::string(1001, 'A'));
}

TEST(TypedInput, AnAmountMayHaveItsCurrencyAndGroups) {
  for (const char* typed : {"\u20ac20", "20 \u20ac", " \u20ac 20,0", "EUR 20", "20.00eur"}) {
    EXPECT_EQ(amount_in(typed, "eur"), 2000) << typed;
  }
  for (const char* typed : {"\u00a31,200.50", "1.200,50", "1 200.5"}) {
    EXPECT_EQ(amount_in(typed, "gbp"), 120'050) << typed;
  }
  for (const char* typed : {"$20", "\u20ac", "1,200", "1.200.50", "12 00", "-20", "2\u20ac0"}) {
    EXPECT_EQ(amount_in(typed, "eur"), std::nullopt) << typed;
  }
}

TEST(TypedInput, ANameIsTheSameOnEveryKeyboard) {
  EXPECT_EQ(plain_name(" JOSE\u0301 "), "jos\u00e9");
  for (const char* typed :
       {"Jos\u00e9", "anna_m", "\u0410\u043d\u044f", "\u5c71\u7530\u592a\u90ce"}) {
    EXPECT_EQ(complaint_about_name(plain_name(typed)), "") << typed;
  }
  for (const char* typed :
       {"\u0430nna", "a\u2024b\u2024c", "a\u2215b", "ab\xff", "ab\U0001f600", "a%20b"}) {
    EXPECT_NE(complaint_about_name(plain_name(typed)), "") << typed;
  }
}

env::awaitable<rpc::HttpResponse> account_with(std::string hash, rpc::HttpRequest /*request*/) {
  rpc::HttpResponse response =
      rpc::json_response(200, rpc::encode(SessionView{"", "", 1, std::move(hash)}));
  response.headers.emplace(kLedgerHeader, "1");
  co_return response;
}

// `stored` is hashed as it is, as earlier releases did.
env::awaitable<void> try_password(std::string stored, std::string typed, bool* works) {
  PlainPasswords passwords;
  const std::string hash = co_await passwords.hash(stored);
  Accounts accounts(passwords);
  std::int64_t version = 0;
  const std::string name = "ada";
  const rpc::HttpHandler api = std::bind_front(account_with, hash);
  const Accounts::Outcome outcome = co_await accounts.check(name, typed, api, &version);
  *works = outcome == Accounts::Outcome::done;
}

bool password_works(const std::string& stored, const std::string& typed) {
  ServicesWorld world;
  bool works = false;
  env::spawn(world.probe(), try_password(stored, typed, &works));
  world.run_for(seconds(1));
  return works;
}

TEST(TypedInput, APasswordWorksInEitherFormWhicheverWasStored) {
  const std::string composed = "gr\u00fcne G\u00e4rten";
  const std::string decomposed = "gru\u0308ne Ga\u0308rten";
  const std::string mixed = "gr\u00fcne Ga\u0308rten";
  for (const std::string& typed : {composed, decomposed, mixed}) {
    EXPECT_TRUE(password_works(composed, typed)) << typed;
    EXPECT_TRUE(password_works(decomposed, typed)) << typed;
  }
  EXPECT_TRUE(password_works(mixed, mixed));
  EXPECT_FALSE(password_works(composed, "grune Garten"));
}

}  // namespace
}  // namespace lottery_test
