// The rows of the payments that go through a provider, and the terms under which it is used. The
// rules are in provider_lane.h.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/protocol/messages.h"
#include "system/store/database.h"

namespace lottery {

struct Payment {
  std::string key;
  std::int64_t since_us = 0;
  std::string reference;
  std::string state = "NEW";
  std::string object = {};
  std::string intent = {};
  std::string url = {};
  // Of a charge: when the customer's time is over. Of a payout: when it is sent no more; 0 until it
  // is first handed out.
  std::int64_t until_us = 0;
  std::int64_t due_us = 0;  // 0: it is over
  std::int64_t sends = 0;

  std::string_view kind() const { return std::string_view(key).substr(0, key.find('-')); }
  bool is_open() const { return due_us > 0; }
  void end(std::string last_state);
};

class PaymentTable {
 public:
  explicit PaymentTable(store::Database& database) : database_(database) {}

  // `is_due` is left false.
  ProviderView provider();
  void save(const ProviderView& provider);

  // Adds a payment that is due at once, if a provider is used. False: none is.
  bool begin(const std::string& key, const std::string& reference, std::int64_t now_us);
  // Makes an open payment due before all others.
  void hurry(std::string_view key);
  // Moves the deadline of each open charge forward to this time.
  void end_charges_by(std::int64_t until_us);
  void save(const Payment& payment);

  std::optional<Payment> find(std::string_view key);
  std::vector<Payment> due(std::int64_t now_us, std::int64_t limit);  // by due time, then key
  std::vector<Payment> of(const std::string& reference);              // by key
  // Those that are open although the provider may have forgotten their first key, by key.
  std::vector<Payment> overdue(std::int64_t now_us, std::int64_t limit, std::int64_t skip);

 private:
  store::Database& database_;
};

}  // namespace lottery
