#include <gtest/gtest.h>

#include "system/lottery/web/website.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

env::awaitable<rpc::HttpResponse> signed_in_only_at_first(rpc::HttpRequest request) {
  co_return rpc::json_response(request.target == "/v1/accounts/who" ? 200 : 401, "{}");
}

rpc::HttpResponse answer_as_the_sign_in_ends(rpc::HttpRequest asked) {
  ServicesWorld world;
  world.add("edge", [](env::Env& env) {
    const auto site =
        std::make_shared<Website>(env, WebsiteOptions{"secret", six_digits(60'000'000)}, nullptr);
    return rpc::serve_http(env, kHttpPort, [site](rpc::HttpRequest request) {
      return site->answer(std::move(request), signed_in_only_at_first);
    });
  });
  world.run_for(seconds(1));
  const std::string cookie =
      "session-" + crypto::Signer("secret").sign("cookies").substr(0, 8) + "=ada.1";
  asked.headers.emplace("cookie", cookie);
  return world.request("edge", std::move(asked));
}

TEST(SignInThatEndsWhileAPageIsMade, SigningOutClaimsNothingFalse) {
  const std::string form = "token=" + crypto::Signer("secret").sign("form ada");
  EXPECT_EQ(answer_as_the_sign_in_ends({"POST", "/sign-out", {}, form}).header("location"), "/");
  EXPECT_EQ(answer_as_the_sign_in_ends({"POST", "/sign-out-all", {}, form}).header("location"),
            "/sign-in");
}

TEST(SignInThatEndsWhileAPageIsMade, APageThatNeedsTheUserLeadsToSigningIn) {
  const std::string token = "token=" + crypto::Signer("secret").sign("form ada");
  for (const rpc::HttpRequest& request : std::vector<rpc::HttpRequest>{
           {"POST", "/limits", {}, token + "&kind=spending&days=1&amount=13"},
           {"POST", "/limits", {}, token + "&amount=much"},
           {"POST", "/breaks", {}, token + "&days=1&sure=yes"},
           {"POST", "/payouts", {}, token + "&key=k&amount=13"},
           {"GET", "/limits", {}, {}},
           {"GET", "/purchases/p.1", {}, {}},
           {"GET", "/staff", {}, {}}}) {
    const rpc::HttpResponse response = answer_as_the_sign_in_ends(request);
    EXPECT_EQ(response.body.find("Too much is going on"), std::string::npos) << request.target;
    EXPECT_LT(response.status, 500) << request.target;
  }
  EXPECT_EQ(answer_as_the_sign_in_ends({"GET", "/limits", {}, {}}).header("location"), "/sign-in");
}

TEST(SignInThatEndsWhileAPageIsMade, ThePageSaysThatItIsIncomplete) {
  const rpc::HttpResponse page = answer_as_the_sign_in_ends({"GET", "/rules", {}, {}});
  EXPECT_NE(page.body.find("ada"), std::string::npos);
  EXPECT_NE(page.body.find("data-incomplete"), std::string::npos) << "it lacks the balance";
  EXPECT_EQ(page.status, 503);
}

}  // namespace
}  // namespace lottery_test
