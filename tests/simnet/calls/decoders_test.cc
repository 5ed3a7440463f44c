#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "tests/simnet/calls/samples.h"
#include "tests/simnet/calls/soundness.h"

namespace calls_test {
namespace {

using calls::Call;
using calls::Protocol;
using Texts = std::vector<std::string>;

TEST(Decoders, FindTheCallsOfEachSample) {
  for (const Sample& sample : samples()) {
    EXPECT_EQ(transcript(sample.conversation), sample.transcript) << sample.name;
    EXPECT_STREQ(broken_rule(sample.conversation), nullptr) << sample.name;
  }
}

std::size_t draw_below(std::size_t limit) {
  return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange<std::size_t>(0, limit));
}

// What does not depend on how the bytes are cut.
auto contents_of(const Conversation& conversation) {
  std::vector<std::tuple<calls::Request, std::optional<calls::Answer>, std::uint64_t, bool>> all;
  for (const Call& call : decode(conversation)) {
    all.emplace_back(call.request, call.answer, call.transaction,
                     call.committed_us != calls::kNever);
  }
  return all;
}

RC_GTEST_PROP(Decoders, DoNotDependOnHowTheBytesAreCut, ()) {
  for (const Sample& sample : samples()) {
    const std::size_t longest = 1 + draw_below(30);
    Conversation pieces;
    for (const Turn& turn : sample.conversation) {
      for (std::size_t at = 0; at < turn.bytes.size(); at += pieces.back().bytes.size()) {
        pieces.push_back({turn.side, turn.bytes.substr(at, 1 + draw_below(longest))});
      }
    }
    const bool are_equal = contents_of(pieces) == contents_of(sample.conversation);
    RC_ASSERT((are_equal ? "" : sample.name) == "");
    RC_ASSERT(broken_rule(pieces) == nullptr);
  }
}

RC_GTEST_PROP(Decoders, StaySoundWhenBytesAreDamaged, ()) {
  for (Sample& sample : samples()) {
    Conversation& turns = sample.conversation;
    for (std::size_t left = 1 + draw_below(4); left > 0; --left) {
      std::string& bytes = turns[draw_below(turns.size())].bytes;
      const std::string other = turns[draw_below(turns.size())].bytes;
      const std::string put = draw_below(2) == 0
                                  ? std::string(1, static_cast<char>(draw_below(256)))
                                  : other.substr(draw_below(other.size() + 1));
      const std::size_t at = draw_below(bytes.size() + 1);
      bytes.replace(at, draw_below(3), put);
    }
    const char* const rule = broken_rule(turns);
    RC_ASSERT((rule == nullptr ? "" : sample.name + ": " + rule) == "");
  }
}

TEST(Decoders, KeepAWholeStatementAndTheFirstRows) {
  const std::string sql = "SELECT " + std::string(100'000, 'a') + " FROM t";
  std::string rows;
  for (int i = 0; i < 100; ++i) {
    rows += pg::row({std::string(5000, 'v')});
  }
  const Call call =
      decode(pg::login() + Conversation{ask(pg::query(sql)), reply(rows + pg::ready())}).back();
  EXPECT_EQ(call.request.text, sql);
  EXPECT_EQ(call.request.reads, std::set{"t"s});
  EXPECT_EQ(call.answer->row_count, 100U);
  EXPECT_EQ(call.answer->rows,
            std::vector(calls::kRowsLimit, calls::Row{std::string(calls::kValueLimit_bytes, 'v')}));
}

TEST(Decoders, DropWhatIsBeyondTheLimitAndGoOn) {
  const std::string piece(calls::kStatementLimit_bytes / 2, 'x');
  calls::Stream stream;
  for (int i = 0; i < 9; ++i) {
    stream.append(piece);
    EXPECT_FALSE(stream.take(10 * piece.size()));
    EXPECT_LE(stream.front().size(), calls::kStatementLimit_bytes);
  }
  stream.append(piece + "next");
  EXPECT_EQ(stream.take(10 * piece.size())->size(), calls::kStatementLimit_bytes);
  EXPECT_EQ(stream.front(), "next");
  EXPECT_EQ(stream.position(), 10 * piece.size());
}

TEST(Decoders, GiveUpOnALineThatNeverEnds) {
  const std::string endless(70'000, '1');
  for (const std::string& beginning :
       {"*1\r\n$"s, "GET /"s, "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n1;"s}) {
    const std::vector<Call> all = decode({ask(beginning + endless), ask("more")});
    ASSERT_FALSE(all.empty()) << beginning;
    EXPECT_EQ(all.back().protocol, Protocol::unknown) << beginning;
  }
}

TEST(Decoders, GiveUpAtTlsAndAfterAnUpgrade) {
  const Conversation encrypted{ask("\x16\3\1"), reply("\x16\3\3")};
  for (const Conversation& beginning :
       {Conversation{ask("\0\0\0\x08\x04\xD2\x16\x2F"s), reply("S")},
        mysql::handshake(mysql::kClassic | mysql::kTls),
        Conversation{ask("GET /ws HTTP/1.1\r\n\r\n"), reply("HTTP/1.1 101 Switching\r\n\r\n")}}) {
    const Call call = decode(beginning + encrypted).back();
    EXPECT_EQ(call.protocol, Protocol::unknown);
    EXPECT_EQ(call.request.body, encrypted[0].bytes);
    EXPECT_EQ(call.answer->body, encrypted[1].bytes);
  }
}

TEST(Decoders, ARequestWhoseAnswerCannotBeReadAwaitsNone) {
  const std::vector<Call> all = decode({ask("GET / HTTP/1.1\r\n\r\n"), reply("SSH-2.0\r\n\r\n")});
  ASSERT_EQ(all.size(), 1U);
  EXPECT_FALSE(all[0].request.awaits_answer);
}

TEST(Decoders, InAnUnknownProtocolEachChangeOfDirectionIsACall) {
  const std::vector<Call> all =
      decode({reply("220 hello"), ask("HE"), ask("LO"), reply("250"), reply(" ok"), ask("QUIT")});
  ASSERT_EQ(all.size(), 2U);
  EXPECT_EQ(all[0].request.operation, "port 7");
  EXPECT_EQ(all[0].request.body, "HELO");
  EXPECT_EQ(all[0].request_transfer, (calls::Transfer{1, 2, 10, 25}));
  EXPECT_EQ(all[0].answer->body, "250 ok");
  EXPECT_EQ(all[0].answer_transfer, (calls::Transfer{3, 4, 30, 45}));
  EXPECT_FALSE(all[1].answer);
  EXPECT_EQ(decode({ask("P"), ask("O"), reply("no")}).at(0).request.body, "PO");
}

TEST(Decoders, TheCallsOfATransactionShareItsNumberAndItsCommit) {
  const std::vector<Call> all = decode(postgres_samples().front().conversation);
  ASSERT_EQ(all.size(), 5U);
  EXPECT_EQ(all[1].transaction, all[3].transaction);
  EXPECT_NE(all[3].transaction, all[4].transaction);
  EXPECT_EQ(all[2].committed_us, all[3].answer_transfer.sent_us);
}

TEST(CallWords, ShowNoSecretEvenIfAValueIsCutOrBinary) {
  traces::Redactor redactor;
  redactor.add("first-half+second-half", "${WORD}");
  const std::string filler(calls::kValueLimit_bytes - 10, '.');
  const Call call = decode({ask(redis({"SET", filler + "first-half+second-half", "v"})),
                            reply("$23\r\n\1first-half+second-half\r\n")})
                        .at(0);
  EXPECT_EQ(request_words(call, redactor), "SET " + filler + "${WORD} v");
  EXPECT_EQ(answer_words(call, redactor), "(\\x01247b574f52447d)");
}

}  // namespace
}  // namespace calls_test
