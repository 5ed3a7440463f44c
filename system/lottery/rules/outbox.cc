#include "system/lottery/rules/outbox.h"

#include <algorithm>

#include "system/lottery/protocol/refusals.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"
#include "system/probe/threshold.h"

namespace lottery {
namespace {

const probe::Threshold<std::int64_t> kNoticesPerBlock{"archive.notices_per_block", 128, {1, 8}};

}  // namespace

void Outbox::append(std::string_view topic, std::string_view kind, std::string_view payload) {
  const std::int64_t sequence = last_sequence() + 1;
  const Last before = last_of(topic);
  const std::int64_t place = before.place + 1;
  invariant(!topic.empty(), "a notification has a topic");
  invariant(before.sequence < sequence,
            "the notifications of a topic are in the order of the outbox");
  invariant(place <= sequence, "a topic has no more notifications than the outbox");
  database_.run(
      "INSERT INTO outbox(sequence, topic, kind, payload, place, before) "
      "VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
      sequence, topic, kind, payload, place, before.sequence);
  database_.run("REPLACE INTO outbox_topics(topic, place, sequence) VALUES (?1, ?2, ?3)", topic,
                place, sequence);
}

Reply Outbox::run(const AckOutbox& command) {
  if (command.consumer.empty() || command.sequence < 0 || command.sequence > last_sequence()) {
    return refuse(Refusal::bad_request);
  }
  const std::int64_t known = std::max(acknowledged(command.consumer), command.sequence);
  database_.run("REPLACE INTO outbox_consumers(consumer, sequence) VALUES (?1, ?2)",
                command.consumer, known);
  return reply_count("acknowledged", known);
}

OutboxRows Outbox::after(std::int64_t sequence, std::int64_t limit) {
  OutboxRows found;
  found.last = last_sequence();
  if (sequence < 0 || sequence >= found.last) {
    return found;
  }
  const std::int64_t last =
      std::min(found.last, sequence + std::clamp<std::int64_t>(limit, 1, kOutboxRowsMax));
  while (sequence < last) {
    found.rows.push_back(read(++sequence).first);
  }
  return found;
}

std::pair<OutboxRow, std::int64_t> Outbox::read(std::int64_t sequence) {
  const auto of = [sequence](const auto& row) {
    return std::pair(OutboxRow{sequence, row.text(1), row.text(2), row.text(3), row.integer(4)},
                     row.integer(5));
  };
  if (const std::vector<store::ArchivedRow> old = archived(sequence); !old.empty()) {
    return of(old.front());
  }
  store::Query query = database_.query("SELECT * FROM outbox WHERE sequence = ?1", sequence);
  if (!query.step()) {
    throw store::Error(SQLITE_CORRUPT, "notification " + std::to_string(sequence) + " is missing");
  }
  return of(query);
}

// A user's history has a row here and a row there, and each costs the whole block.
std::int64_t Outbox::take(std::int64_t last, store::PackedRows& rows) {
  probe::hit<"archive.notices_moved">();
  last = std::min(last, moved() + kNoticesPerBlock);
  for (store::Query row = database_.query("SELECT * FROM outbox WHERE sequence <= ?1", last);
       row.step();) {
    rows.add(row.integer(0), "outbox", row);
  }
  database_.run("DELETE FROM outbox WHERE sequence <= ?1", last);
  return last;
}

OutboxRows Outbox::of_topic(std::string_view topic, std::int64_t place) {
  const Last last = last_of(topic);
  OutboxRows found;
  found.last = last.place;
  std::int64_t first = std::max<std::int64_t>(place, 0);
  if (last.place - first > kOutboxReach) {
    first = last.place - kTopicRowsMax;
  }
  for (std::int64_t sequence = last.sequence, at = last.place; at > first; --at) {
    if (at > first + kTopicRowsMax && sequence <= moved() && topic.starts_with("user:")) {
      return of_topic(topic, last.place - kTopicRowsMax);  // each step would cost a block
    }
    auto [row, before] = read(sequence);
    if (at <= first + kTopicRowsMax) {
      found.rows.push_back(std::move(row));
    }
    sequence = before;
  }
  std::ranges::reverse(found.rows);
  return found;
}

std::optional<HistoryView> Outbox::page_of(std::string_view topic, std::int64_t sequence) {
  const Last last = last_of(topic);
  if (sequence < 0 || sequence > last.sequence) {
    return std::nullopt;
  }
  HistoryView page{{}, last.place, sequence == 0 ? last.sequence : sequence};
  while (page.earlier != 0 && std::ssize(page.rows) < kTopicRowsMax) {
    const auto [row, before] = read(page.earlier);
    if (row.topic != topic) {
      return std::nullopt;
    }
    page.rows.push_back({row.sequence, row.topic, row.kind, row.payload, row.place});
    page.earlier = before;
  }
  std::ranges::reverse(page.rows);
  return page;
}

Outbox::Last Outbox::last_of(std::string_view topic) {
  store::Query query =
      database_.query("SELECT place, sequence FROM outbox_topics WHERE topic = ?1", topic);
  return query.step() ? Last{query.integer(0), query.integer(1)} : Last();
}

std::int64_t Outbox::acknowledged(std::string_view consumer) {
  return database_.integer("SELECT sequence FROM outbox_consumers WHERE consumer = ?1", consumer);
}

std::int64_t Outbox::last_sequence() {
  return database_.integer("SELECT coalesce(max(sequence), 0) FROM outbox");
}

}  // namespace lottery
