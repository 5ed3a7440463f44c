// The outbox. Each row is written in the transaction of the effect that it reports, so neither
// exists without the other. Readers read by sequence and acknowledge what they have delivered; a
// reader that starts again from its acknowledged sequence misses nothing, but may deliver something
// twice.
//
// The rows of one topic are chained: each names the one before it, and outbox_topics the last one.
// So the latest rows of a topic are found without an index, which would cost a page write for each
// row.
//
// Old rows move to the archive, where their sequence is their place.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>

#include "system/lottery/protocol/messages.h"
#include "system/lottery/rules/shelf.h"

namespace lottery {

class Outbox final : public Shelf {
 public:
  Outbox(store::Database& database, store::Archive& archive)
      : Shelf(database, archive, "notices") {}

  // The last row stays, because the next one is numbered after it.
  std::int64_t newest(std::int64_t) override { return last_sequence() - 1; }

  void append(std::string_view topic, std::string_view kind, std::string_view payload);
  Reply run(const AckOutbox& command);

  // Rows after `sequence`, oldest first; `limit` is clamped to 1..kOutboxRowsMax. A negative
  // `sequence`: none.
  OutboxRows after(std::int64_t sequence, std::int64_t limit);
  // The rows of the topic after `place`, oldest first, at most kTopicRowsMax. Whoever has missed
  // more than kOutboxReach rows gets the latest ones, and so does a user who has missed more than
  // kTopicRowsMax of the archive.
  OutboxRows of_topic(std::string_view topic, std::int64_t place);
  // At most kTopicRowsMax rows of the topic that end with `sequence`; 0: with its newest. Null:
  // that is no row of the topic.
  std::optional<HistoryView> page_of(std::string_view topic, std::int64_t sequence);
  std::int64_t acknowledged(std::string_view consumer);  // 0: nothing yet

 private:
  // The newest row of a topic; zeros when there is none.
  struct Last {
    std::int64_t place = 0;
    std::int64_t sequence = 0;
  };
  Last last_of(std::string_view topic);
  std::int64_t last_sequence();
  // The row, wherever it is, and the sequence of the row of its topic before it.
  std::pair<OutboxRow, std::int64_t> read(std::int64_t sequence);
  std::int64_t take(std::int64_t last, store::PackedRows& rows) override;
};

}  // namespace lottery
