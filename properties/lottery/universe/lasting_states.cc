#include "properties/lottery/universe/lasting_states.h"

#include <algorithm>
#include <array>

#include "properties/lottery/universe/shipped_scenarios.h"

namespace properties {
namespace {

constexpr std::int64_t kAlways_ppm = 1'000'000;
constexpr std::int64_t kLag_ms = 30'000;

bool has_provider(const Scenario& scene) { return scene.size.payments; }

const char* bank_of(const Scenario& scene) { return has_provider(scene) ? "payments" : "bank"; }

bool has_mood(const Scenario& scene, std::string_view setting) {
  return std::ranges::count(scene.moods, setting, &Mood::setting) != 0;
}

// For the whole scene, unless that has a value of its own.
void set(Scenario& scene, std::string_view setting, std::int64_t value) {
  if (!has_mood(scene, setting)) {
    scene.moods.push_back(
        {.host = bank_of(scene), .setting = std::string(setting), .value = value});
  }
}

// From when the scene's own path begins. The scene lasts as much longer, so that the calls of the
// recovery get aimed faults too.
void set_for(Scenario& scene, std::int64_t for_s, const std::vector<Mood>& settings) {
  const Scene own = scene.scene.value_or(Scene());
  for (const Mood& setting : settings) {
    faults::Fault& fault = scene.faults.emplace_back();
    fault.kind = faults::Kind::setting;
    fault.at_ms = std::max(own.aim_from_s, own.drill_at_s) * 1000;
    fault.for_ms = for_s * 1000;
    fault.hosts = {setting.host};
    fault.name = setting.setting;
    fault.value = setting.value;
  }
  scene.duration_s = std::min(scene.duration_s + for_s, faults::kDay_ms / 1000);
}

Mood always(const Scenario& scene, std::string_view setting) {
  return {.host = bank_of(scene), .setting = std::string(setting), .value = kAlways_ppm};
}

void make_smallest(Scenario& scene, const std::string& threshold) {
  scene.thresholds.emplace(threshold, probe::thresholds().at(threshold).small.low);
}

// Each buyer gets two others who do the same a moment later. The seed decides for each of them
// where and how soon they pay. The clerks of a restore know their buyers, so that scene keeps its
// own.
void triple_buyers(Scenario& scene) {
  constexpr std::int64_t kLater_ms = 70;
  if (!scene.scene || scene.drill() == lottery::DrillKind::restore) {
    return;
  }
  faults::Json& users = scene.scene->workload.at("users");
  const faults::Json originals = users;
  for (const std::int64_t copy : {1, 2}) {
    for (faults::Json user : originals) {
      user["user"] = "user-" + std::to_string(++scene.users);
      user["arrives_ms"] = user.value("arrives_ms", std::int64_t{0}) + (copy * kLater_ms);
      users.push_back(std::move(user));
    }
  }
  scene.capacity *= 3;
}

void shorten_pages(Scenario& scene) {
  for (const char* const page :
       {"cashier.movements_per_page", "cashier.objects_per_page", "ledger.matters_per_read"}) {
    scene.thresholds.emplace(page, 2);
  }
}

// An event or the next list would otherwise make up for a fault at a call, and no retry would run.
void fall_silent(Scenario& scene) {
  if (!has_provider(scene)) {
    set(scene, "bank.settlement_lag_ms", kLag_ms);
    scene.thresholds.emplace("bank.settlement_rows", 2);
    return;
  }
  set(scene, "payments.event_lost_ppm", kAlways_ppm);
  set(scene, "payments.list_lag_ms", kLag_ms);
  shorten_pages(scene);
}

// It opens the circuit breakers. Some of the failed requests are carried out.
void have_outage(Scenario& scene) {
  constexpr std::int64_t kOutage_s = 15;
  triple_buyers(scene);
  if (has_provider(scene)) {
    set_for(scene, kOutage_s, {always(scene, "payments.gateway_ppm")});
    return;
  }
  set_for(scene, kOutage_s,
          {{.host = "bank", .setting = "bank.refuse_ppm", .value = kAlways_ppm / 2},
           always(scene, "bank.fail_after_ppm")});
}

// More calls are due than may be under way, and each takes long.
void have_backlog(Scenario& scene) {
  constexpr std::int64_t kLatency_ms = 3000;
  constexpr std::int64_t kLonger_s = 15;
  triple_buyers(scene);
  if (has_provider(scene)) {
    set(scene, "payments.slow_ppm", kAlways_ppm);
  } else {
    set(scene, "bank.latency_ms", kLatency_ms);
    set(scene, "bank.calls_max", 1);
  }
  shorten_pages(scene);
  make_smallest(scene, "worker.first_call_limit");
  make_smallest(scene, "worker.jobs_per_round");
  scene.duration_s = std::min(scene.duration_s + kLonger_s, faults::kDay_ms / 1000);
}

// No answer says how a payment has ended, so the lottery has to keep asking.
void leave_all_pending(Scenario& scene) {
  constexpr std::int64_t kPending_s = 20;
  constexpr std::int64_t kOnPage_s = 4;  // so that this time ends while the payment is processing
  triple_buyers(scene);
  if (has_provider(scene)) {
    scene.confirm_within_s = std::min(scene.confirm_within_s, kOnPage_s);
    set_for(scene, kPending_s,
            {always(scene, "payments.processing_ppm"), always(scene, "payments.event_lost_ppm"),
             always(scene, "payments.row_late_ppm")});
    return;
  }
  set_for(scene, kPending_s,
          {always(scene, "bank.fail_after_ppm"),
           {.host = "bank", .setting = "bank.query_lag_ms", .value = kPending_s * 1000}});
}

// Requests are carried out without an answer, and nothing else tells of them until their
// idempotency keys are forgotten.
void forget_keys(Scenario& scene) {
  constexpr std::int64_t kKeysKept_s = 20;
  constexpr std::int64_t kUnanswered_s = kKeysKept_s + 5;
  fall_silent(scene);
  if (has_provider(scene)) {
    scene.provider_keys_kept_s = kKeysKept_s;
    set_for(scene, kUnanswered_s, {always(scene, "payments.mute_ppm")});
    return;
  }
  set(scene, "bank.forget_ppm", kAlways_ppm);
  set_for(scene, kUnanswered_s, {always(scene, "bank.mute_ppm")});
}

void make_all_smallest(Scenario& scene) {
  for (const auto& [name, threshold] : probe::thresholds()) {
    make_smallest(scene, name);
  }
}

struct LastingState {
  std::string_view name;
  void (*enter)(Scenario&);
};

constexpr std::array kStates{LastingState{.name = kSilentState, .enter = fall_silent},
                             LastingState{.name = "outage", .enter = have_outage},
                             LastingState{.name = "backlog", .enter = have_backlog},
                             LastingState{.name = "pending", .enter = leave_all_pending},
                             LastingState{.name = "forgotten", .enter = forget_keys},
                             LastingState{.name = "smallest", .enter = make_all_smallest}};

}  // namespace

std::vector<std::string_view> lasting_state_names() {
  std::vector<std::string_view> names(kStates.size());
  std::ranges::transform(kStates, names.begin(), &LastingState::name);
  return names;
}

void enter_lasting_state(std::string_view name, Scenario& scenario) {
  std::ranges::find(kStates, name, &LastingState::name)->enter(scenario);
}

std::vector<Scenario> in_lasting_states(const Scenario& scene) {
  if (!scene.scene || !scene.scene->state.empty() ||
      scene.drill() == lottery::DrillKind::old_records) {
    return {};
  }
  std::vector<Scenario> all;
  for (const LastingState& state : kStates) {
    const bool is_silent_already =
        has_mood(scene, "payments.event_lost_ppm") || has_mood(scene, "bank.settlement_lag_ms");
    if (scene.scene->is_random && (state.name != kSilentState || is_silent_already)) {
      continue;
    }
    Scenario& changed = all.emplace_back(scene);
    changed.name += "_" + std::string(state.name);
    changed.scene = scene.scene;
    changed.scene->state = state.name;
    changed.scene->is_first =
        scene.scene->is_first && state.name == kSilentState;  // retries run only there
    state.enter(changed);
  }
  return all;
}

std::optional<Scenario> shipped_scene_in_state(const std::string& name) {
  const std::string scene = name.substr(0, name.rfind('_'));
  if (!shipped_scenarios().contains(scene)) {
    return std::nullopt;
  }
  for (Scenario& each : in_lasting_states(load_scenario(scene))) {
    if (each.name == name) {
      return std::move(each);
    }
  }
  return std::nullopt;
}

}  // namespace properties
