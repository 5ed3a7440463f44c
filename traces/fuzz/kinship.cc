#include "traces/fuzz/kinship.h"

#include <algorithm>
#include <numeric>

#include "system/text/text.h"
#include "traces/fuzz/reports.h"

namespace fuzz {
namespace {

// The trace of a crash has its message, but not its place.
std::vector<Cause> all_causes(const Examined& examined) {
  std::vector<Cause> causes = examined.causes;
  const FindingView& finding = examined.finding;
  causes.push_back(finding.cause);
  if (finding.cause.kind == Kind::crashed || finding.cause.kind == Kind::hung) {
    causes.push_back({finding.cause.kind, "", finding.cause.place, shape_of(finding.message)});
  }
  return causes;
}

bool are_alike(const Cause& a, const Cause& b) {
  return a.kind == b.kind && a.property == b.property && a.shape == b.shape &&
         (a.place == b.place || a.place.empty() || b.place.empty());
}

std::set<std::string> all_properties(const Examined& examined) {
  std::set<std::string> properties = properties_of(examined.finding);
  properties.insert(examined.properties.begin(), examined.properties.end());
  return properties;
}

bool are_kin(const Examined& a, const Examined& b) {
  if (share_a_cause(a, b)) {
    return true;
  }
  if (!a.needed || a.needed != b.needed) {
    return false;
  }
  const std::set<std::string> theirs = all_properties(b);
  return std::ranges::any_of(all_properties(a),
                             [&](const std::string& id) { return theirs.contains(id); });
}

void absorb(FindingView& into, const FindingView& other) {
  const auto keep_rule = [&into](const FindingView& finding) {
    for (const std::string& scenario : finding.scenarios) {
      into.violated.emplace(scenario, rule_of(finding));
    }
  };
  if (into.merged.empty()) {
    keep_rule(into);
  }
  keep_rule(other);
  into.violated.insert(other.violated.begin(), other.violated.end());
  into.scenarios.insert(other.scenarios.begin(), other.scenarios.end());
  into.count += other.count;
  for (const SeedOf& seed : other.first) {
    if (std::ssize(into.first) < kSeedsShown) {
      into.first.push_back(seed);
    }
  }
  if (other.status == Status::still_failing || into.status == Status::unknown) {
    into.status = other.status;
  }
  into.merged.push_back(other);
}

std::vector<FindingView> merge_if(const std::vector<Examined>& all,
                                  bool (*belong_together)(const Examined&, const Examined&)) {
  std::vector<std::size_t> head(all.size());  // the first finding of the group
  std::iota(head.begin(), head.end(), std::size_t{0});
  for (std::size_t late = 0; late < all.size(); ++late) {
    for (std::size_t early = 0; early < late; ++early) {
      if (head[early] != head[late] && belong_together(all[early], all[late])) {
        const std::size_t stays = std::min(head[early], head[late]);
        const std::size_t goes = std::max(head[early], head[late]);
        std::ranges::replace(head, goes, stays);
      }
    }
  }
  std::vector<FindingView> findings;
  std::vector<std::size_t> place(all.size());  // of a head in `findings`
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (head[i] == i) {
      place[i] = findings.size();
      findings.push_back(all[i].finding);
    } else {
      absorb(findings[place[head[i]]], all[i].finding);
    }
  }
  return findings;
}

}  // namespace

std::set<std::string> kinds_and_roles(const faults::Plan& plan) {
  std::set<std::string> all;
  for (const faults::Fault& fault : plan.faults) {
    std::set<std::string> roles;
    for (const auto* hosts : {&fault.hosts, &fault.peers, &fault.bridges}) {
      for (const std::string& host : *hosts) {
        roles.insert(role_of(host));
      }
    }
    all.insert(fmt::format("{} {}", faults::to_string(fault.kind), fmt::join(roles, " ")));
  }
  return all;
}

bool share_a_cause(const Examined& a, const Examined& b) {
  const std::vector<Cause> ours = all_causes(a);
  return std::ranges::find_first_of(ours, all_causes(b), are_alike) != ours.end();
}

std::vector<FindingView> merge_kin(const std::vector<Examined>& all) {
  return merge_if(all, are_kin);
}

std::vector<FindingView> merge_same_causes(const std::vector<Examined>& all) {
  return merge_if(all, share_a_cause);
}

std::set<std::string> properties_of(const FindingView& finding) {
  std::set<std::string> properties;
  if (!finding.cause.property.empty()) {
    properties.insert(finding.cause.property);
  }
  for (const auto& [scenario, id] : finding.violated) {
    if (!kind_from(id)) {
      properties.insert(id);
    }
  }
  return properties;
}

}  // namespace fuzz
