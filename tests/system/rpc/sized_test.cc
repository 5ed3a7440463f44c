// A struct grows by a member: what each release makes of the bytes and texts of the other.
#include "system/rpc/sized.h"

#include <gtest/gtest.h>

namespace sized_tests {

struct Early {
  std::string name;
};
BOOST_DESCRIBE_STRUCT(Early, (), (name))

struct Grown {
  static constexpr std::size_t kFirstMembers = 1;
  std::string name;
  std::int64_t limit = 7;
};
BOOST_DESCRIBE_STRUCT(Grown, (), (name, limit))

template <class Item>
struct List {
  std::vector<Item> items;
  std::int64_t last = 0;
  BOOST_DESCRIBE_CLASS(List, (), (items, last), (), ())
};

namespace {

template <class To, class From>
To carried(const From& from, std::size_t cut = 0) {
  rpc::Writer writer;
  rpc::pack_sized(writer, from);
  const std::string bytes = writer.take();
  rpc::Reader reader(std::string_view(bytes).substr(0, bytes.size() - cut));
  To to;
  rpc::unpack_sized(reader, to, "list");
  reader.finish();
  return to;
}

List<Early> early() { return {{{"a"}, {"b"}}, 5}; }
List<Grown> grown(std::int64_t limit) { return {{{"a"}, {"b", limit}}, 5}; }

TEST(Growth, WhatDoesNotUseTheNewMemberStaysAsItWas) {
  EXPECT_FALSE(rpc::needs_sizes(grown(7)));
  EXPECT_EQ(rpc::pack(grown(7)), rpc::pack(early()));
  EXPECT_EQ(rpc::encode(grown(7)), rpc::encode(early()));
  EXPECT_TRUE(rpc::needs_sizes(grown(0)));
}

TEST(Growth, SizedBytesAreReadByBoth) {
  EXPECT_EQ(carried<List<Grown>>(grown(9)).items.at(1).limit, 9);
  EXPECT_EQ(rpc::encode(carried<List<Early>>(grown(9))), rpc::encode(early()));
  EXPECT_EQ(rpc::encode(carried<List<Grown>>(early())), rpc::encode(grown(7)));
  EXPECT_THROW(carried<List<Grown>>(grown(9), 1), rpc::CodecError);
}

TEST(Growth, TextsOfServersAreReadByBoth) {
  const std::string text = rpc::encode(grown(9));
  EXPECT_EQ(rpc::decode<List<Grown>>(text).items.at(1).limit, 9);
  EXPECT_EQ(rpc::decode<List<Grown>>(text).items.at(0).limit, 7);
  EXPECT_EQ(rpc::encode(rpc::decode_known<List<Early>>(text)), rpc::encode(early()));
  EXPECT_THROW(rpc::decode<List<Early>>(text), rpc::CodecError) << "as what users send";
  EXPECT_THROW(rpc::decode_known<Grown>(R"({"limit":1})"), rpc::CodecError);
}

}  // namespace
}  // namespace sized_tests
