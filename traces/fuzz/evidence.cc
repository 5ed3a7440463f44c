#include "traces/fuzz/evidence.h"

#include <algorithm>

#include "traces/plain_text.h"
#include "traces/search/aimed/coverage.h"
#include "traces/text.h"

namespace fuzz {

void Evidence::set_checks(const std::optional<std::vector<std::string>>& checks,
                          const std::vector<std::string>& warnings) {
  using enum traces::BlindSpot::Kind;
  checked = checks;
  if (checked && checked->empty()) {
    blind_spots.insert({.kind = no_check});
  }
  for (const std::string& warning : warnings) {
    blind_spots.insert({.kind = other, .subject = warning});
  }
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

std::string rows_of(const Evidence& evidence, bool names_aims_left) {
  std::string rows = evidence.aimed ? rows_of(*evidence.aimed, names_aims_left) : "";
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
  return json;
}

Evidence evidence_from(const faults::Json& json) {
  Evidence evidence{.blind_spots = traces::blind_spots_from(json.at("blind_spots"))};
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
  traces::add(to.blind_spots, more.blind_spots);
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
