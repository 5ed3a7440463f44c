// Who has paid at the built-in bank in one run, and what the bank could not judge.
#pragma once

#include <set>
#include <string>

#include "properties/engine/trace/blind_spot.h"
#include "traces/compose/checks/bank_records.h"
#include "traces/compose/project/project.h"
#include "traces/trial/run.h"

namespace compose {

class BankWatch {
 public:
  // Ownership: `run` outlives it, and it lives as long as the world runs.
  explicit BankWatch(trial::Run& run) : run_(run) {}

  void add_bank(simnet::HostId host);
  // For the program of a bank. It then reports each charge and refund, and with
  // `needs_deliveries` how many events it has yet to deliver.
  void connect(guests::Program& program, bool needs_deliveries);
  const BankRecords& records() const { return records_; }

  // The machine that had sent the latest request when something was first paid twice. Empty:
  // nothing was.
  const std::string& double_payer() const { return double_payer_; }
  // Whether the bank would have noticed a second charge for each order.
  bool has_judged_all_charges() const { return has_named_charge_ && !has_unnamed_charge_; }
  bool has_seen_a_charge() const { return has_named_charge_ || has_unnamed_charge_; }
  // Of requests, which the bank has accepted without giving them an effect.
  const std::set<std::string>& unknown_parameters() const { return unknown_parameters_; }
  const traces::BlindSpots& blind_spots() const { return blind_spots_; }

 private:
  void on_packet(const simnet::Link& link, const simnet::Packet& packet);
  void take_comparison(const faults::Json& comparison);
  void add_spots(traces::BlindSpot::Kind kind, Words subjects);

  trial::Run& run_;
  std::set<simnet::HostId> banks_;
  BankRecords records_;
  std::string latest_payer_;
  std::string latest_refunder_;
  std::string double_payer_;
  std::set<std::string> unknown_parameters_;
  bool has_named_charge_ = false;
  bool has_unnamed_charge_ = false;
  traces::BlindSpots blind_spots_;
};

}  // namespace compose
