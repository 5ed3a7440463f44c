#include "traces/compose/bank_watch.h"

#include <algorithm>

#include "properties/engine/trace/trace.h"
#include "traces/story/call_rows.h"
#include "traces/trial/bank.h"

namespace compose {

void BankWatch::add_bank(simnet::HostId host) {
  if (banks_.empty()) {
    run_.world().network().before_packets(std::bind_front(&BankWatch::on_packet, this));
  }
  banks_.insert(host);
}

// Nothing tells which of several requests a charge belongs to, so the latest one stands for it.
void BankWatch::on_packet(const simnet::Link& link, const simnet::Packet& packet) {
  if (banks_.contains(link.to) && packet.bytes && packet.bytes->view().starts_with("POST /v1/")) {
    latest_payer_ = run_.world().host(link.from).name();
    if (packet.bytes->view().starts_with("POST /v1/refunds")) {
      latest_refunder_ = latest_payer_;
    }
  }
}

void BankWatch::connect(guests::Program& program, bool needs_deliveries) {
  constexpr const char* kFile = "/run/drawproof/comparisons.jsonl";
  program.arguments.insert(program.arguments.end(), {"--comparisons", kFile});
  if (needs_deliveries) {
    program.arguments.emplace_back("--report-deliveries");
  }
  program.sinks[kFile] = [this, line = std::string()](simnet::Host& host,
                                                      std::string_view text) mutable {
    line += text;
    if (line.ends_with('\n')) {
      const faults::Json json = faults::Json::parse(std::exchange(line, {}));
      if (json.contains("unknown_parameter")) {
        unknown_parameters_.insert(run_.cleaned(json.at("unknown_parameter").get<std::string>()));
        return;
      }
      records_.take(host.id(), traces::microseconds(run_.world().now()), json);
      if (json.contains("kind")) {
        take_comparison(json);
      }
    }
  };
  program.on_output = [this, then = std::move(program.on_output)](simnet::Host& host,
                                                                  std::string_view text) {
    then(host, text);
    if (double_payer_.empty() && std::ranges::count(run_.violations(), trial::kNobodyPaysTwice,
                                                    &trial::Violation::property) != 0) {
      double_payer_ = latest_payer_;
    }
  };
}

void BankWatch::take_comparison(const faults::Json& comparison) {
  using enum traces::BlindSpot::Kind;
  const bool is_named = comparison.at("is_named");
  if (comparison.at("kind") == "charge") {
    (is_named ? has_named_charge_ : has_unnamed_charge_) = true;
    if (!is_named) {
      add_spots(unnamed_charge, comparison.at("metadata"));
    }
  } else if (comparison.at("kind") == "refund" && !is_named) {
    add_spots(unnamed_refund, comparison.at("metadata"));
  }
}

void BankWatch::add_spots(traces::BlindSpot::Kind kind, Words subjects) {
  subjects.resize(std::max<std::size_t>(subjects.size(), 1));
  const bool is_of_refund =
      kind == traces::BlindSpot::Kind::unnamed_refund && !latest_refunder_.empty();
  const std::string& caller = is_of_refund ? latest_refunder_ : latest_payer_;
  for (const std::string& subject : subjects) {
    traces::add(blind_spots_, {{.kind = kind,
                                .services = {traces::service_of(caller)},
                                .subject = run_.cleaned(subject)}});
  }
}

}  // namespace compose
