#include "system/lottery/protocol/entry_codec.h"

#include <gtest/gtest.h>

#include <utility>
#include <vector>

#include "system/lottery/protocol/ledger_call.h"

namespace {

using namespace lottery;

// The commands that the first format has.
Entry every_first_command() {
  return Entry{3,
               5,
               {OpenDraw{"d", "s", 1, 2, 3, 4, "c0"},
                Hold{"u", "k", "d", "s", 1, 9, 1},
                Pay{"u", "k", "p", "c"},
                Cancel{"u", "k", "p"},
                ExpireHolds{},
                CloseDraws{},
                LeaseBankCalls{"w", 7, 30},
                RecordCharge{"p", "b", "captured"},
                RecordRefund{"p", "r"},
                RecordSettlement{1, "charge", "b", "p", 5},
                SessionPut{"u", "s", 1, "{\"cart\":[]}"},
                AcquireLock{"o", "r", 9},
                RenewLock{"o", "r", 8},
                ReleaseLock{"o", "r", 8},
                PutPlan{"r", 8, 2, "v"},
                AmendDraw{"d", 1, 2, 3},
                AckOutbox{"c", 4},
                LeaseJobs{"w", 3, {"receipt"}},
                RenewJob{"j", 1},
                CompleteJob{"j", 1, 2, "r"},
                FailJob{"j", 1, 2},
                SealDraw{"d", 1, 2, "00"},
                DrawNumbers{"d", "seed"},
                PublishDraw{"d"},
                CloseDraw{"d"},
                ReleaseJob{"j"},
                RecordWins{"j", 1, 2, 3, {{1, 0}, {3, 1}}},
                CreditPrizes{"j", 1, 2, 3},
                Spend{"u", "k", "p"},
                Withdraw{"u", "k", 5, "a"},
                RecordPayout{"w", "b", "paid"},
                EndBankCalls{3, 4},
                CorrectResult{"d", "n"}}};
}

std::vector<Command> commands_of_a_provider() {
  return {UseProvider{},
          LeasePayments{"w", 3},
          RecordPayment{"p", 1, "s"},
          RecordDispute{"p", 1, "d", 5, "s"},
          RecordMovement{"a", "m", "k"},
          RefundPurchase{"p", "s", "r"},
          DecideDispute{"d", true, "s", "r"},
          ReturnPayout{"w", "s", "r"}};
}

TEST(EntryCodec, EachCommandOfAProviderMakesAnEntryOneOfTheThirdFormat) {
  for (const Command& command : commands_of_a_provider()) {
    EXPECT_EQ(encode_entry({3, 5, {ExpireHolds{}, command}}).front(), kProviderFormat)
        << command.index();
  }
}

std::vector<Command> commands_of_conduct() {
  return {SetLimit{"u", "k", "losses", 7, 5}, TakeBreak{"u", "k", 1},
          MarkAccount{"u", "m", "v", "s", "r"}, SetRule{"r", 1, "s", "r"}};
}

TEST(EntryCodec, EachCommandAboutConductMakesAnEntryOneOfTheFourthFormat) {
  for (const Command& command : commands_of_conduct()) {
    EXPECT_EQ(encode_entry({3, 5, {command, UseProvider{}}}).front(), kConductFormat)
        << command.index();
  }
}

std::vector<Command> commands_of_corrections() {
  return {EndPayments{"u"},
          CorrectBalance{"u", "i", -5, "s", "r"},
          RecordStray{"m", "k", "p", "o", 5},
          SettleStray{"m", "u", "s", "r"},
          MarkRestored{},
          ConfirmRestore{"s", "r"}};
}

TEST(EntryCodec, EachCorrectionMakesAnEntryOneOfTheFifthFormat) {
  for (const Command& command : commands_of_corrections()) {
    EXPECT_EQ(encode_entry({3, 5, {command, SetRule{}}}).front(), kCorrectionFormat)
        << command.index();
  }
}

TEST(EntryCodec, EveryCommandSurvivesTheRoundTrip) {
  Entry entry = every_first_command();
  for (const std::vector<Command>& later :
       {commands_of_a_provider(), commands_of_conduct(), commands_of_corrections()}) {
    entry.commands.insert(entry.commands.end(), later.begin(), later.end());
  }
  // The released formats have no other commands.
  for (std::size_t i = entry.commands.size(); i < kCommandFormats.size(); ++i) {
    EXPECT_GT(kCommandFormats.at(i), kCorrectionFormat) << "command " << i;
    entry.commands.push_back(boost::mp11::mp_with_index<kCommandFormats.size()>(
        i, [](auto index) { return Command(std::in_place_index<decltype(index)::value>); }));
  }
  const std::string bytes = encode_entry(entry);
  const Entry decoded = decode_entry(bytes);
  EXPECT_EQ(decoded.index, 3);
  EXPECT_EQ(decoded.now_us, 5);
  for (std::size_t i = 0; i < entry.commands.size(); ++i) {
    EXPECT_EQ(decoded.commands.at(i).index(), i);
  }
  EXPECT_EQ(encode_entry(decoded), bytes);
}

TEST(EntryCodec, TheBytesAreFixed) {
  const Entry entry{1, -2, {Cancel{"u", "key", ""}, ExpireHolds{}}};
  EXPECT_EQ(encode_entry(entry), std::string("\x01\x02\x03\x02\x03\x01u\x03key\x00\x04", 13));
  EXPECT_EQ(entry_text(encode_entry(entry)),
            R"({"index":1,"now_us":-2,"commands":[{"type":"cancel","user":"u","key":"key",)"
            R"("purchase":""},{"type":"expire_holds"}]})");
}

TEST(EntryCodec, OnlyWhatAnEarlierReleaseWouldMisreadHasTheLaterFormat) {
  Entry entry = every_first_command();
  EXPECT_EQ(encode_entry(entry).front(), kFirstFormat);
  std::get<OpenDraw>(entry.commands.front()).beacon.chain = kQuicknet;
  const std::string bytes = encode_entry(entry);
  EXPECT_EQ(bytes.front(), kSizedFormat);
  Entry decoded = decode_entry(bytes);
  EXPECT_EQ(std::exchange(std::get<OpenDraw>(decoded.commands.front()).beacon.chain, ""),
            kQuicknet);
  EXPECT_EQ(encode_entry(decoded), encode_entry(every_first_command()));
  EXPECT_EQ(encode_entry({3, 5, std::get<Proposals>(decode_call(encode_call(entry.commands)))}),
            bytes);
}

TEST(EntryCodec, WhatEndsEarlyOrLateIsRefused) {
  const std::string bytes = encode_entry(every_first_command());
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    EXPECT_THROW(decode_entry(bytes.substr(0, size)), rpc::CodecError) << size;
  }
  EXPECT_THROW(decode_entry(bytes + '\0'), rpc::CodecError);
}

TEST(EntryCodec, DamagedEntriesAreRefused) {
  const std::string later_format(1, static_cast<char>(kLatestFormat + 1));
  for (const std::string& bytes :
       {std::string("{}"), later_format + std::string("\x02\x02\x00", 3),
        std::string("\x01\x02\x02\x01\x7f"), std::string("\x01\x02\x02\x7f"),
        std::string("\x01\x02\x02\x01\x03\x7fu")}) {
    EXPECT_THROW(decode_entry(bytes), rpc::CodecError) << entry_text(bytes);
  }
  EXPECT_EQ(entry_text(later_format), R"({"no entry":"entry.version: another one"})");
}

// Whatever arrives: an error or an entry, and nothing read past the end.
TEST(EntryCodec, AnyFlippedBitGivesAnEntryOrAnError) {
  const std::string bytes = encode_entry(every_first_command());
  std::size_t refused = 0;
  for (std::size_t bit = 0; bit < 8 * bytes.size(); ++bit) {
    std::string flipped = bytes;
    flipped[bit / 8] = static_cast<char>(flipped[bit / 8] ^ (1 << (bit % 8)));
    try {
      EXPECT_NE(encode_entry(decode_entry(flipped)), bytes);
    } catch (const rpc::CodecError&) {
      ++refused;
    }
  }
  EXPECT_GT(refused, 100u);
}

}  // namespace
