#include "system/serve/payments.h"

#include <gtest/gtest.h>

#include <fstream>

#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/rules/ledger_state.h"
#include "system/replica/log.h"
#include "system/serve/new_folder.h"
#include "system/store/database.h"
#include "tests/support/folder.h"

namespace serve {
namespace {

// "key secret", or the error.
std::string keys_in(const std::string& text) {
  const support::Folder folder;
  std::ofstream(folder.file("keys"), std::ios::binary) << text;
  lottery::PaymentOptions options;
  try {
    read_payment_keys(folder.file("keys"), options);
  } catch (const StartError& error) {
    return error.what();
  }
  return options.api_key + " " + options.event_secret;
}

TEST(PaymentKeys, AreReadAsPeopleSaveThem) {
  std::string utf16 = "\xFF\xFE";
  for (const char c : std::string("sk_test_1\r\nwhsec_2")) {
    utf16 += {c, '\0'};
  }
  for (const std::string& text :
       {std::string("sk_test_1\nwhsec_2\n"), std::string("\xEF\xBB\xBFsk_test_1\r\n\r\n whsec_2 "),
        utf16,
        std::string(
            "# sk_old_0\nexport SECRET=\"whsec_2\"\nSTRIPE_KEY=sk_test_1\nPUBLIC=pk_test_3")}) {
    EXPECT_EQ(keys_in(text), "sk_test_1 whsec_2");
  }
}

TEST(PaymentKeys, AWrongFileIsNamedAndItsKeysAreNot) {
  for (const char* text : {"", "pk_test_hidden", "sk_test_hidden\nsk_live_hidden"}) {
    EXPECT_NE(keys_in(text).find("keys: expected"), std::string::npos) << text;
    EXPECT_EQ(keys_in(text).find("hidden"), std::string::npos);
  }
}

// The log has a draw that opens, an entry of Raft's own, and `last`. The books have only the first.
void crash_after(const lottery::Command& last, const std::string& ledger) {
  const lottery::Entry opening{1, 1, {lottery::OpenDraw{"d", "s", 10, 100, 1000, 100}}};
  store::Database books(on_disk(ledger + "/books.db"));
  ASSERT_EQ(lottery::LedgerState(books).apply(opening).at(0).status, 201);
  replica::Log log(on_disk(ledger + "/log"), {{1}, {}});
  log.recover(0);
  log.save(raft::HardState{1, raft::kNobody},
           {{1, 1, raft::EntryKind::command, lottery::encode_entry(opening)},
            {2, 1, raft::EntryKind::command, ""},
            {3, 1, raft::EntryKind::command, lottery::encode_entry({3, 2000, {last}})}});
}

TEST(PaymentKeys, AreNeededWhereOnlyTheLogHasAProvider) {
  const support::Folder folder;
  const std::string data = folder.file("");
  EXPECT_NO_THROW(require_no_provider(data));
  crash_after(lottery::UseProvider{1000, 1000}, data);
  EXPECT_THROW(require_no_provider(data), StartError);
}

TEST(PaymentUrl, HasAHostAndMayHaveAPortAndAPath) {
  EXPECT_EQ(real::url_of("--x", "https://api.stripe.com:443/").origin(), "https://api.stripe.com");
  EXPECT_EQ(real::url_of("--x", "http://localhost:12111/hook?a=1").path, "/hook?a=1");
  EXPECT_TRUE(real::url_of("--x", "http://127.0.0.2").is_loopback());
  EXPECT_FALSE(real::url_of("--x", "http://127.0.0.1.example.com").is_loopback());
  for (const char* text :
       {"", "example.com", "ftp://example.com", "http://", "http://a:0", "http://a:70000",
        "http://a:1x", "http://a; script-src *", "http://me@a"}) {
    EXPECT_THROW(real::url_of("--x", text), input::InputError) << text;
  }
}

}  // namespace
}  // namespace serve
