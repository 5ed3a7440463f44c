#include "tests/driver/lottery.h"

#include <algorithm>
#include <array>

#include "tests/driver/session.h"

namespace driver {
namespace {

using faults::CallEffect;
using faults::CallMoment;
using lottery::Role;

constexpr auto kBuyerNames = std::to_array<const char*>(
    {"ada", "bob", "cleo", "dan", "eve", "finn", "gus", "hana", "ivo", "jo", "kim", "lea"});

struct CallSite {
  Role caller;
  Role callee;
  const char* with_bank;
  const char* with_provider = with_bank;
};

// In the order of Call.
constexpr auto kCallSites = std::to_array<CallSite>({
    {.caller = Role::app,
     .callee = Role::bank,
     .with_bank = "POST /v1/charges",
     .with_provider = "POST /v1/payment_intents/{id}/confirm"},
    {.caller = Role::app, .callee = Role::bank, .with_bank = "POST /v1/refunds"},
    {.caller = Role::app,
     .callee = Role::bank,
     .with_bank = "POST /v1/payouts",
     .with_provider = "POST /v1/transfers"},
    {.caller = Role::app,
     .callee = Role::bank,
     .with_bank = "GET /v1/outcomes/{id}",
     .with_provider = "GET /v1/payment_intents/{id}"},
    {.caller = Role::app,
     .callee = Role::ledger,
     .with_bank = "record_charge",
     .with_provider = "record_payment"},
    {.caller = Role::edge, .callee = Role::app, .with_bank = "POST /v1/holds"},
    {.caller = Role::edge, .callee = Role::app, .with_bank = "POST /v1/purchases/{id}/pay"},
    {.caller = Role::edge, .callee = Role::app, .with_bank = "POST /v1/purchases/{id}/spend"},
    {.caller = Role::edge, .callee = Role::app, .with_bank = "POST /v1/payouts"},
});

// With Options::on_page, for the provider.
const char* operation_on_page(Call call, const char* otherwise) {
  return call == Call::charge    ? "POST /v1/checkout/sessions"
         : call == Call::look_up ? "GET /v1/checkout/sessions/{id}"
                                 : otherwise;
}

faults::AtCall site_of(const Session& session, Call call, CallMoment moment) {
  const properties::Scenario& scenario = session.scenario();
  const CallSite& site = kCallSites.at(static_cast<std::size_t>(call));
  const bool has_provider = scenario.size.payments;
  return {.callers = scenario.servers(site.caller),
          .callees = scenario.servers(site.callee == Role::bank && has_provider ? Role::payments
                                                                                : site.callee),
          .operation = !has_provider               ? site.with_bank
                       : session.options().on_page ? operation_on_page(call, site.with_provider)
                                                   : site.with_provider,
          .moment = moment};
}

void expect_to_become_idle(Session& session) {
  if (!session.run_until_idle()) {
    ADD_FAILURE() << "The lottery is not idle after five minutes: " << session.unfinished();
  }
}

void add_call_fault(Session& session, Call call, CallMoment moment, CallEffect effect,
                    Duration duration) {
  const faults::AtCall site = site_of(session, call, moment);
  faults::Fault fault = fault_at(faults::Kind::call_error, site.callers, duration);
  fault.effect = effect;
  fault.at_call = site;
  session.add_fault(std::move(fault));
}

void add_fault_after(Session& session, Call call, faults::Kind kind,
                     std::vector<std::string> faults::AtCall::* hosts, Duration duration) {
  const faults::AtCall site = site_of(session, call, CallMoment::answer);
  faults::Fault fault = fault_at(kind, site.*hosts, duration);
  if (kind == faults::Kind::partition) {
    fault.peers = site.callees;
  }
  fault.at_call = site;
  session.add_fault(std::move(fault));
}

}  // namespace

Lottery::Lottery(const Options& options, Transcript transcript)
    : session_(std::make_unique<Session>(options, std::move(transcript))),
      staff_(*session_),
      bank_(*session_, {.name = options.provider ? "payments" : "bank", .code = "lottery.bank()"}) {
}

Lottery::~Lottery() {
  finish();
  if (testing::Test::HasFailure()) {
    save_trace();
  }
}

const Options& Lottery::options() const { return session_->options(); }

Buyer& Lottery::add_buyer() {
  if (buyers_.size() == kBuyerNames.size()) {
    throw std::out_of_range(fmt::format("expected at most {} buyers", kBuyerNames.size()));
  }
  const Host browser{.name = session_->scenario().clients().at(buyers_.size()),
                     .code = kBuyerNames.at(buyers_.size())};
  session_->transcribe("Buyer& " + browser.code + " = lottery.add_buyer");
  session_->add_user(browser.name);
  if (options().balance != 0) {
    session_->take({.deed = lottery::StaffDeed::correct_balance,
                    .user = browser.name,
                    .amount = options().balance});
  }
  return buyers_.emplace_back(*session_, browser);
}

std::int64_t Lottery::tickets_sold() const { return session_->records().tickets_of({}); }

std::map<std::string, std::int64_t> Lottery::tickets_sold_by_draw() const {
  return session_->records().tickets_by_draw();
}

Host Lottery::leader() const {
  return {.name = session_->records().leader(), .code = "lottery.leader()"};
}

Host Lottery::follower() const {
  const std::vector<std::string> replicas = session_->scenario().servers(Role::ledger);
  return {.name = replicas.front() == leader().name ? replicas.back() : replicas.front(),
          .code = "lottery.follower()"};
}

Host Lottery::app(int number) const {
  return {.name = session_->scenario().servers(Role::app).at(number - 1),
          .code = fmt::format("lottery.app({})", number)};
}

Host Lottery::edge() const {
  return {.name = session_->scenario().servers(Role::edge).front(), .code = "lottery.edge()"};
}

Host Lottery::caller() const { return {.name = session_->caller(), .code = "lottery.caller()"}; }

void Lottery::crash(const Host& host, Duration down) {
  session_->transcribe("lottery.crash", host, down);
  session_->add_fault(fault_at(faults::Kind::crash, {host.name}, down));
}

void Lottery::cut_power(const Host& host, Duration down) {
  session_->transcribe("lottery.cut_power", host, down);
  faults::Fault fault = fault_at(faults::Kind::power_loss, {host.name}, down);
  fault.variant = faults::kLosesUnsynced;
  session_->add_fault(std::move(fault));
}

void Lottery::pause(const Host& host, Duration duration) {
  session_->transcribe("lottery.pause", host, duration);
  session_->add_fault(fault_at(faults::Kind::pause, {host.name}, duration));
}

void Lottery::partition(const Host& host) {
  session_->transcribe("lottery.partition", host);
  faults::Fault fault = fault_at(faults::Kind::partition, {host.name}, Duration(faults::kDay_ms));
  std::ranges::copy_if(session_->scenario().hosts(), std::back_inserter(fault.peers),
                       [&](const std::string& other) { return other != host.name; });
  session_->add_fault(std::move(fault));
}

void Lottery::heal() {
  session_->transcribe("lottery.heal");
  session_->heal();
}

void Lottery::fail_most(Calls calls, Duration duration) {
  constexpr std::array kPatterns{"read *", "propose *", "GET /v1/*", "POST /v1/*"};
  constexpr std::int64_t kNineInTen_permille = 900;
  session_->transcribe("lottery.fail_most", calls, duration);
  faults::Fault fault =
      fault_at(faults::Kind::call_error, session_->scenario().servers(Role::app), duration);
  fault.calls = {kPatterns.at(static_cast<std::size_t>(calls))};
  fault.value = kNineInTen_permille;
  session_->add_fault(std::move(fault));
}

void Lottery::drop_next_request(Call call) {
  session_->transcribe("lottery.drop_next_request", call);
  add_call_fault(*session_, call, CallMoment::request, CallEffect::lose, 1s);
}

void Lottery::drop_next_response(Call call) {
  session_->transcribe("lottery.drop_next_response", call);
  add_call_fault(*session_, call, CallMoment::answer, CallEffect::lose, 1s);
}

void Lottery::delay_next_request(Call call, Duration delay) {
  session_->transcribe("lottery.delay_next_request", call, delay);
  add_call_fault(*session_, call, CallMoment::request, CallEffect::hold, delay);
}

void Lottery::delay_next_response(Call call, Duration delay) {
  session_->transcribe("lottery.delay_next_response", call, delay);
  add_call_fault(*session_, call, CallMoment::answer, CallEffect::hold, delay);
}

void Lottery::crash_caller_after(Call call, Duration down) {
  session_->transcribe("lottery.crash_caller_after", call, down);
  add_fault_after(*session_, call, faults::Kind::crash, &faults::AtCall::callers, down);
}

void Lottery::crash_callee_after(Call call, Duration down) {
  session_->transcribe("lottery.crash_callee_after", call, down);
  add_fault_after(*session_, call, faults::Kind::crash, &faults::AtCall::callees, down);
}

void Lottery::cut_off_callee_after(Call call, Duration duration) {
  session_->transcribe("lottery.cut_off_callee_after", call, duration);
  add_fault_after(*session_, call, faults::Kind::partition, &faults::AtCall::callers, duration);
}

std::size_t Lottery::waiting_faults() const { return session_->waiting_faults(); }

void Lottery::wait(Duration duration) {
  session_->transcribe("lottery.wait", duration);
  session_->wait(duration);
}

bool Lottery::run_until_request(Call call) {
  session_->transcribe("lottery.run_until_request", call);
  return session_->run_until(site_of(*session_, call, CallMoment::request));
}

bool Lottery::run_until_response(Call call) {
  session_->transcribe("lottery.run_until_response", call);
  return session_->run_until(site_of(*session_, call, CallMoment::answer));
}

void Lottery::run_until_idle() {
  session_->transcribe("lottery.run_until_idle");
  expect_to_become_idle(*session_);
}

void Lottery::run_until_drawn() {
  session_->transcribe("lottery.run_until_drawn");
  const Records& records = session_->records();
  const std::int64_t next = std::min(records.settled_draws() + 1, options().draws);
  session_->heal();
  if (!session_->run_until([&] { return records.settled_draws() >= next; }, 100ms,
                           std::chrono::seconds(options().sale_s) + 5min)) {
    ADD_FAILURE() << "Draw " << next << " has not paid its prizes five minutes after its close";
  }
  expect_to_become_idle(*session_);
}

void Lottery::finish() { session_->finish(); }

std::size_t Lottery::faults_injected() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(session_->report().value().outcomes,
                            [](faults::Outcome it) { return it > faults::Outcome::no_effect; }));
}

void Lottery::save_trace() { session_->save_trace(); }

}  // namespace driver
