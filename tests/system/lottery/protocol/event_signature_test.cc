#include "system/bank/event_signature.h"

#include <gtest/gtest.h>

namespace bank {
namespace {

// printf '1700000000.{}' | openssl dgst -sha256 -hmac whsec_test
constexpr const char* kSignatureOfNothing =
    "35495024f4ef3f94e5a93e22221544c4b75e9a42300cd965ab81cb85cd994e91";

TEST(EventSignature, IsTheHmacOfTimeAndBody) {
  EXPECT_EQ(EventSignature("whsec_test").header_for("{}", 1'700'000'000),
            std::string("t=1700000000,v1=") + kSignatureOfNothing);
}

TEST(EventSignature, OneRightSignatureIsEnoughForFiveMinutes) {
  const EventSignature signature("whsec_test");
  const std::string header = std::string("t=1700000000,v1=00,v0=1,v1=") + kSignatureOfNothing;
  EXPECT_TRUE(signature.verify(header, "{}", 1'700'000'300));
  EXPECT_FALSE(signature.verify(header, "{}", 1'700'000'301));
  EXPECT_FALSE(signature.verify(header, "{} ", 1'700'000'000));
  EXPECT_FALSE(EventSignature("whsec_other").verify(header, "{}", 1'700'000'000));
  for (const char* broken : {"", ",", "t=1700000000", "t=,v1=", "t=99999999999999999999,v1=00"}) {
    EXPECT_FALSE(signature.verify(broken, "{}", 1'700'000'000)) << broken;
  }
}

}  // namespace
}  // namespace bank
