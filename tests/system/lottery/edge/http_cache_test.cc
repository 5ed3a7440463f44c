// The edge's cache, by the rules for shared caches (RFC 9111).
#include "system/lottery/edge/http_cache.h"

#include <gtest/gtest.h>

#include "system/env/async.h"
#include "system/lottery/protocol/protocol.h"
#include "tests/support/sim_machines.h"

namespace lottery_test {
namespace {

using namespace lottery;
using std::chrono::milliseconds;
using std::chrono::seconds;

class HttpCacheTest : public testing::Test {
 protected:
  env::awaitable<rpc::HttpResponse> serve(rpc::HttpRequest request) {
    ++asked;
    tag_seen = request.header("if-none-match");
    co_await env::sleep_for(machines.left(), milliseconds(100));
    rpc::HttpResponse response = rpc::json_response(status, "v" + std::to_string(asked));
    response.headers.insert(headers.begin(), headers.end());
    if (!tag_seen.empty() && tag_seen == response.headers["etag"]) {
      response.status = 304;
      response.body.clear();
    }
    co_return response;
  }
  static env::awaitable<void> read(HttpCache* cache, rpc::HttpRequest request,
                                   rpc::HttpResponse* into) {
    *into = co_await cache->get(std::move(request));
  }
  std::vector<rpc::HttpResponse> crowd(const std::string& target) {
    std::vector<rpc::HttpResponse> readers(50);
    for (rpc::HttpResponse& reader : readers) {
      env::spawn(machines.left(), read(&cache, {"GET", target, {}, {}}, &reader));
    }
    machines.run(seconds(1));
    return readers;
  }
  rpc::HttpResponse get(rpc::Headers with = {}) {
    rpc::HttpResponse response;
    env::spawn(machines.left(), read(&cache, {"GET", "/x", std::move(with), {}}, &response));
    machines.run(milliseconds(250));
    return response;
  }

  support::SimMachines machines;
  rpc::Headers headers{{"cache-control", "public, max-age=10"}};
  int status = 200;
  int asked = 0;
  std::string tag_seen;
  HttpCache cache{machines.left(),
                  [this](rpc::HttpRequest request) { return serve(std::move(request)); },
                  [](std::string_view target) { return target == "/x"; }};
};

// Section 4.2: fresh as long as max-age says. Section 5.1: with its age.
TEST_F(HttpCacheTest, IsServedWhileItIsFresh) {
  EXPECT_EQ(get().body, "v1");
  machines.run(seconds(5));
  const rpc::HttpResponse second = get();
  EXPECT_EQ(second.body, "v1");
  EXPECT_EQ(second.headers.at("age"), "5");
  machines.run(seconds(5));
  EXPECT_EQ(get().body, "v2");
}

// Section 3: a shared cache keeps only what it is told to keep.
TEST_F(HttpCacheTest, WhatIsPrivateIsNeverKept) {
  for (const char* control :
       {"", "max-age=10", "private, max-age=10", "public, no-store, max-age=10",
        "public, no-cache, max-age=10", "public", "public, max-age=0"}) {
    headers["cache-control"] = control;
    const int before = asked;
    get();
    get();
    EXPECT_EQ(asked, before + 2) << control;
  }
}

// Section 4.1: which requests a response with `vary` fits, this cache does not know.
TEST_F(HttpCacheTest, WhatVariesIsNotKept) {
  headers["vary"] = "accept-language";
  get();
  EXPECT_EQ(get().body, "v2");
}

// Section 5.2.2.10: s-maxage is for shared caches, and counts more than max-age.
TEST_F(HttpCacheTest, ASharedCacheHasAnAgeOfItsOwn) {
  headers["cache-control"] = "public, max-age=100, s-maxage=1";
  get();
  machines.run(seconds(2));
  EXPECT_EQ(get().body, "v2");
}

// Section 4.3: a stored response is validated with its tag, and 304 makes it fresh again.
TEST_F(HttpCacheTest, AsksWhetherItIsStillGood) {
  headers["etag"] = "\"a\"";
  get();
  machines.run(seconds(11));
  EXPECT_EQ(get().body, "v1");
  EXPECT_EQ(tag_seen, "\"a\"");
  EXPECT_EQ(get().body, "v1");
  EXPECT_EQ(asked, 2);
}

// Section 4.3.2: a reader who has it already gets no body.
TEST_F(HttpCacheTest, AReaderWithTheTagGetsNoBody) {
  headers["etag"] = "\"a\"";
  get();
  const rpc::HttpResponse again = get({{"if-none-match", "\"a\""}});
  EXPECT_EQ(again.status, 304);
  EXPECT_EQ(again.body, "");
  EXPECT_EQ(asked, 1);
}

// Section 5.2.1.4: a reader may insist on a new answer.
TEST_F(HttpCacheTest, AReaderMayWantANewOne) {
  get();
  EXPECT_EQ(get({{"cache-control", "no-cache"}}).body, "v2");
  EXPECT_EQ(get().body, "v2");
}

// RFC 5861, section 3: for a while an old one is served, and a new one fetched meanwhile.
TEST_F(HttpCacheTest, AnOldOneIsServedWhileANewOneIsOnItsWay) {
  headers["cache-control"] = "public, max-age=1, stale-while-revalidate=60";
  get();
  machines.run(seconds(5));
  EXPECT_EQ(get().body, "v1");
  EXPECT_EQ(get().body, "v2");
  EXPECT_EQ(asked, 2);
}

// Section 5.2.2: the app servers may forbid that.
TEST_F(HttpCacheTest, WhatMustBeValidatedIsNeverServedOld) {
  for (const char* control : {"public, max-age=1, must-revalidate, stale-while-revalidate=60",
                              "public, max-age=1, proxy-revalidate, stale-while-revalidate=60",
                              "public, s-maxage=1, stale-while-revalidate=60"}) {
    headers["cache-control"] = control;
    cache.forget("/x");
    get();
    machines.run(seconds(5));
    const std::string body = get().body;
    EXPECT_EQ(body, "v" + std::to_string(asked)) << control;
  }
  EXPECT_EQ(asked, 6);
}

// Section 4.2.3: the way back counts, because nobody knows how long it took.
TEST_F(HttpCacheTest, ItsAgeCountsFromTheRequest) {
  headers["cache-control"] = "public, max-age=1";
  headers["age"] = "0";
  get();  // 100 ms on its way, and 150 ms old
  machines.run(milliseconds(770));
  EXPECT_EQ(get().body, "v2");
}

// Section 4.3.4: a 304 brings newer headers.
TEST_F(HttpCacheTest, AConfirmationBringsItsHeaders) {
  headers["etag"] = "\"a\"";
  get();
  machines.run(seconds(11));
  headers["cache-control"] = "public, max-age=1000";
  headers["x-news"] = "yes";
  get();
  machines.run(seconds(100));
  const rpc::HttpResponse later = get();
  EXPECT_EQ(later.body, "v1");
  EXPECT_EQ(later.headers.at("x-news"), "yes");
  EXPECT_EQ(asked, 2);
}

// Section 4: requests that come meanwhile wait for the first one.
TEST_F(HttpCacheTest, ACrowdCostsOneRequest) {
  for (const char* body : {"v1", "v2"}) {
    for (const rpc::HttpResponse& reader : crowd("/x")) {
      EXPECT_EQ(reader.body, body);
    }
    machines.run(seconds(11));
  }
  EXPECT_EQ(asked, 2);
}

TEST_F(HttpCacheTest, ACrowdDoesNotAskAgainForWhatWentWrong) {
  status = 503;
  for (const rpc::HttpResponse& reader : crowd("/x")) {
    EXPECT_EQ(reader.status, 503);
  }
  EXPECT_EQ(asked, 1);
}

// They would only wait longer, because each needs an answer of his own.
TEST_F(HttpCacheTest, ReadersOfOtherTargetsDoNotWaitForEachOther) {
  headers["cache-control"] = "private";
  crowd("/mine");
  EXPECT_EQ(asked, 50);
}

TEST_F(HttpCacheTest, IsForgottenWhenItChanges) {
  get();
  cache.forget("/x");
  EXPECT_EQ(get().body, "v2");
}

// Not in the RFC: whoever has seen a newer state of the ledger is not shown an older one.
TEST_F(HttpCacheTest, NobodyIsTakenBackInTime) {
  headers[std::string(kWatermarkHeader)] = "7.sig";
  get();
  EXPECT_EQ(get({{std::string(kWatermarkHeader), "7.sig"}}).body, "v1");
  EXPECT_EQ(get({{std::string(kWatermarkHeader), "8.sig"}}).body, "v2");
}

}  // namespace
}  // namespace lottery_test
