#include "system/replica/head.h"

#include "system/replica/codec.h"

namespace replica {
namespace {

constexpr std::uint8_t kFormat = 3;
constexpr std::uint8_t kWrittenOnce = 2;  // the same, but for what it says of the record

}  // namespace

std::string encode(const Head& head) {
  Writer writer;
  writer.byte(head.written_twice ? kFormat : kWrittenOnce);
  for (const std::uint64_t value : {head.sequence, head.hard_state.term, head.hard_state.vote,
                                    head.last_index, head.distrusted_up_to}) {
    writer.integer(value);
  }
  write(writer, head.mark);
  writer.byte(head.begins ? 1 : 0);
  writer.byte(head.install ? 1 : 0);
  if (head.install) {
    write(writer, *head.install);
  }
  return writer.take();
}

Head decode_head(std::string_view bytes) {
  Reader reader(bytes);
  const std::uint8_t format = reader.byte("head.format");
  if (format != kFormat && format != kWrittenOnce) {
    Reader::fail("head.format", "another one");
  }
  Head head;
  head.written_twice = format == kFormat;
  for (std::uint64_t* value : {&head.sequence, &head.hard_state.term, &head.hard_state.vote,
                               &head.last_index, &head.distrusted_up_to}) {
    *value = reader.integer("head");
  }
  head.mark = read_mark(reader);
  head.begins = reader.boolean("head.begins");
  if (reader.boolean("head.install")) {
    head.install = read_mark(reader);
  }
  reader.finish();
  return head;
}

}  // namespace replica
