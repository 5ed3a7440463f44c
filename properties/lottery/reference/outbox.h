// The rules of the outbox: all notifications, in order.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "properties/lottery/reference/table_rows.h"
#include "system/lottery/protocol/messages.h"

namespace properties {

class ReferenceOutbox {
 public:
  void tell(std::string topic, std::string kind, std::string payload);
  lottery::Reply run(const lottery::AckOutbox& command);

  std::int64_t told() const { return static_cast<std::int64_t>(rows_.size()); }
  // Null when there is no such notification yet.
  const TableRow* row(std::int64_t sequence) const;
  const std::map<std::string, std::int64_t>& consumers() const { return consumers_; }
  // The place of the newest notification of the topic; 0: there is none.
  std::int64_t last_of(const std::string& topic) const;
  // The notification with this place in the topic. Null when there is none yet.
  const TableRow* row_of(const std::string& topic, std::int64_t place) const;
  lottery::OutboxRow view(std::int64_t sequence) const;  // REQUIRES: it exists
  TableRows rows() const;  // with place and predecessor
  TableRows topic_rows() const;
  TableRows consumer_rows() const;

  void begin_from(store::Database& books);  // checkpoint.cc

 private:
  std::vector<TableRow> rows_;
  std::map<std::string, std::vector<std::int64_t>> topics_;  // sequences
  std::map<std::string, std::int64_t> consumers_;
};

}  // namespace properties
