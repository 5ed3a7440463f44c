#include "properties/lottery/reference/outbox.h"

#include <algorithm>
#include <utility>

#include "properties/lottery/reference/replies.h"

namespace properties {

void ReferenceOutbox::tell(std::string topic, std::string kind, std::string payload) {
  const std::int64_t sequence = told() + 1;
  topics_[topic].push_back(sequence);
  rows_.push_back(
      {std::to_string(sequence), std::move(topic), std::move(kind), std::move(payload)});
}

lottery::Reply ReferenceOutbox::run(const lottery::AckOutbox& command) {
  if (command.consumer.empty() || command.sequence < 0 || command.sequence > told()) {
    return refusal(400, "bad_request");
  }
  std::int64_t& sequence = consumers_[command.consumer];
  if (command.sequence > sequence) {
    sequence = command.sequence;
  }
  return number_reply("acknowledged", sequence);
}

const TableRow* ReferenceOutbox::row(std::int64_t sequence) const {
  return sequence < 1 || sequence > told() ? nullptr
                                           : &rows_[static_cast<std::size_t>(sequence - 1)];
}

std::int64_t ReferenceOutbox::last_of(const std::string& topic) const {
  const auto sequences = topics_.find(topic);
  return sequences == topics_.end() ? 0 : static_cast<std::int64_t>(sequences->second.size());
}

const TableRow* ReferenceOutbox::row_of(const std::string& topic, std::int64_t place) const {
  const bool exists = place >= 1 && place <= last_of(topic);
  return exists ? row(topics_.at(topic)[static_cast<std::size_t>(place - 1)]) : nullptr;
}

lottery::OutboxRow ReferenceOutbox::view(std::int64_t sequence) const {
  const TableRow& own = *row(sequence);
  const std::vector<std::int64_t>& of_topic = topics_.at(own[1]);
  return {sequence, own[1], own[2], own[3],
          std::ranges::upper_bound(of_topic, sequence) - of_topic.begin()};
}

TableRows ReferenceOutbox::rows() const {
  TableRows rows = rows_;
  for (const auto& [topic, sequences] : topics_) {
    std::int64_t place = 0;
    std::int64_t before = 0;
    for (const std::int64_t sequence : sequences) {
      TableRow& row = rows[static_cast<std::size_t>(sequence - 1)];
      row.push_back(std::to_string(++place));
      row.push_back(std::to_string(before));
      before = sequence;
    }
  }
  return rows;
}

TableRows ReferenceOutbox::topic_rows() const {
  TableRows rows;
  for (const auto& [topic, sequences] : topics_) {
    rows.push_back({topic, std::to_string(sequences.size()), std::to_string(sequences.back())});
  }
  return rows;
}

TableRows ReferenceOutbox::consumer_rows() const {
  TableRows rows;
  for (const auto& [consumer, sequence] : consumers_) {
    rows.push_back({consumer, std::to_string(sequence)});
  }
  return rows;
}

}  // namespace properties
