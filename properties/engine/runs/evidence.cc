#include "properties/engine/runs/evidence.h"

#include <algorithm>
#include <utility>

#include "properties/engine/observed/coverage.h"
#include "system/text/plain_text.h"
#include "system/text/text.h"

namespace fuzz {

traces::Conclusion Evidence::conclusion(int code) const {
  using enum traces::BlindSpot::Kind;
  traces::BlindSpots spots = blind_spots;
  if (undecided_runs > 0) {
    spots.erase({.kind = undecided_rows});
    spots.insert(
        {.kind = undecided_rows,
         .subject = fmt::format("{} run{}", undecided_runs, undecided_runs == 1 ? "" : "s")});
  }
  if (const std::string left = aimed ? words_of_untried(*aimed) : ""; !left.empty()) {
    spots.insert({.kind = untried_faults, .subject = left});
  }
  return traces::decide(code, spots, accepted);
}

bool Evidence::tests_nothing() const {
  const traces::BlindSpots gaps = conclusion(0).gaps;
  return has_kind(gaps, traces::BlindSpot::Kind::no_check) ||
         has_kind(gaps, traces::BlindSpot::Kind::no_write);
}

void Evidence::set_aimed(const aim::Coverage& coverage) {
  aimed = std::make_shared<aim::Coverage>(coverage);
  traces::add(blind_spots, coverage.blind_spots);
}

void Evidence::note_faults(std::uint64_t faults) {
  if (checked && faults == 0) {
    blind_spots.insert({.kind = traces::BlindSpot::Kind::no_fault});
  }
}

std::string rows_of(const Evidence& evidence) {
  std::string rows = evidence.aimed ? rows_of(*evidence.aimed) : "";
  if (evidence.checked) {
    std::vector<std::string> all = *evidence.checked;
    std::ranges::transform(all, all.begin(), traces::plain_text);
    all.emplace_back("that no process crashes");
    rows += fmt::format("Checked        {}\n", fmt::join(all, "; "));
  }
  return rows;
}

faults::Json json_of(const Evidence& evidence, const std::set<std::string>& violated) {
  faults::Json json{{"blind_spots", json_of(evidence.blind_spots)},
                    {"warnings", sentences_of(evidence.blind_spots)}};
  if (evidence.checked) {
    std::set<std::string> names = evidence.properties;
    names.insert(violated.begin(), violated.end());
    names.erase("");
    json["checked"] = *evidence.checked;
    json["checks"] = traces::json_list(names, [&](const std::string& name) -> faults::Json {
      return {{"name", name}, {"status", violated.contains(name) ? "failed" : "passed"}};
    });
  }
  if (evidence.aimed) {
    json["aimed"] = json_of(*evidence.aimed);
  }
  if (evidence.accepted) {
    json["accept"] = traces::json_list(*evidence.accepted, [](traces::BlindSpot::Kind kind) {
      return faults::Json(to_string(kind));
    });
  }
  if (evidence.undecided_runs > 0) {
    json["undecided_runs"] = evidence.undecided_runs;
  }
  return json;
}

faults::Json json_of(const Evidence& evidence, const std::set<std::string>& violated,
                     const traces::Conclusion& conclusion) {
  faults::Json json = json_of(evidence, violated);
  json["conclusion"] = json_of(conclusion);
  if (json.contains("checks") && !conclusion.is_decided()) {
    for (faults::Json& check : json.at("checks")) {
      check["status"] = "inconclusive";
    }
  }
  return json;
}

Evidence evidence_from(const faults::Json& json) {
  Evidence evidence{.blind_spots = traces::blind_spots_from(json.at("blind_spots")),
                    .undecided_runs = json.value("undecided_runs", std::uint64_t{0})};
  if (json.contains("accept")) {
    const auto names = json.at("accept").get<std::set<std::string>>();
    std::erase_if(evidence.accepted.emplace(traces::acceptable_gaps()),
                  [&](auto kind) { return !names.contains(std::string(to_string(kind))); });
  }
  if (json.contains("checked")) {
    evidence.checked = json.at("checked").get<std::vector<std::string>>();
    for (const faults::Json& check : json.at("checks")) {
      evidence.properties.insert(check.at("name").get<std::string>());
    }
  }
  if (json.contains("aimed")) {
    evidence.aimed = std::make_shared<aim::Coverage>(aim::coverage_from(json.at("aimed")));
  }
  return evidence;
}

// Shards see the same sites, and divide the aims.
void add(Evidence& to, const Evidence& more) {
  if (more.checked) {
    std::vector<std::string>& checked = to.checked ? *to.checked : to.checked.emplace();
    for (const std::string& words : *more.checked) {
      if (std::ranges::count(checked, words) == 0) {
        checked.push_back(words);
      }
    }
  }
  to.properties.insert(more.properties.begin(), more.properties.end());
  // What one project accepts stays a gap if another one has it too.
  traces::GapKinds open;
  for (const Evidence* const part : {&std::as_const(to), &more}) {
    const traces::Conclusion conclusion = part->conclusion(0);
    for (const traces::BlindSpot& gap : conclusion.gaps) {
      open.insert(gap.kind);
    }
  }
  if (more.accepted) {
    (to.accepted ? *to.accepted : to.accepted.emplace())
        .insert(more.accepted->begin(), more.accepted->end());
  }
  if (to.accepted) {
    std::erase_if(*to.accepted, [&open](auto kind) { return open.contains(kind); });
  }
  traces::add(to.blind_spots, more.blind_spots);
  to.undecided_runs += more.undecided_runs;
  if (more.aimed) {
    aim::Coverage sum = to.aimed ? *to.aimed : aim::Coverage();
    sum.sites = std::max(sum.sites, more.aimed->sites);
    sum.aims += more.aimed->aims;
    sum.tried += more.aimed->tried;
    sum.shared += more.aimed->shared;
    sum.runs += more.aimed->runs;
    sum.at_provider.aims += more.aimed->at_provider.aims;
    sum.at_provider.tried += more.aimed->at_provider.tried;
    sum.at_provider.without_effect += more.aimed->at_provider.without_effect;
    sum.left.insert(sum.left.end(), more.aimed->left.begin(), more.aimed->left.end());
    to.aimed = std::make_shared<aim::Coverage>(std::move(sum));
  }
}

}  // namespace fuzz
