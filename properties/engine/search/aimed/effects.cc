#include "properties/engine/search/aimed/effects.h"

#include <algorithm>
#include <set>

#include "properties/engine/search/aimed/call_names.h"
#include "system/text/text.h"

namespace aim {
namespace {

// Empty: it is not known.
std::string type_of_event(const calls::Request& event) {
  const faults::Json body = faults::Json::parse(event.body, nullptr, false);
  const auto type = body.find("type");
  return type != body.end() && type->is_string() ? type->get<std::string>() : "";
}

class EffectMarker {
 public:
  EffectMarker(RunCalls& run, std::vector<SeenSite>& sites) : run_(run), sites_(sites) {
    for (const SeenSite& it : sites) {
      served_operations_.emplace(it.site.callee, it.site.operation);
    }
    for (const PlacedCall& it : run.all()) {
      if (run.call_of(it).is_at_store() && run.is_effect(it)) {
        for (const calls::Touch& touch : run.footprint_of(it)) {
          add_touches(changed_, {{touch.store, touch.name}});
        }
      }
    }
  }

  void mark() {
    for (SeenSite& site : sites_) {
      site.role = Role::detail;
    }
    for (const PlacedCall& it : run_.all()) {
      sites_[it.site].role = std::min(sites_[it.site].role, role_of(it));
      seen_call(it).work = static_cast<std::int64_t>(first_call_of_work(it));
      seen_call(it).awaits_commit =
          run_.call_of(it).is_at_store() && !run_.is_effect(it) && run_.leaves_transaction_open(it);
      if (run_.call_of(it).protocol == calls::Protocol::http) {
        mark_request(it);
      }
      if (run_.is_effect(it) && !run_.caller_of(it).is_client) {
        seen_call(it).outcome += fmt::format(" of {}", fmt::join(shape_of(it), " "));
        mark_gap_before(it);
      }
    }
  }

 private:
  struct Served {
    std::set<std::size_t> effects;  // as shape_of()
    bool has_used_a_store = false;
  };

  SeenCall& seen_call(const PlacedCall& it) { return sites_[it.site].calls[it.number]; }

  std::size_t first_call_of_work(const PlacedCall& it) const {
    const PlacedCall& root = run_.root_of(it);
    return run_.caller_of(root).is_client ? root.call : run_.work_of(root).front().call;
  }

  // Not by its parent, which is a guess if the proxy has two requests at once.
  bool is_second_hop(const PlacedCall& it) const {
    const Site& site = run_.site_of(it);
    return run_.parent_of(it) != nullptr && run_.call_of(it).protocol == calls::Protocol::http &&
           served_operations_.contains({site.caller, site.operation});
  }

  // The sites of an effect, and of the statements that it commits.
  std::set<std::size_t> shape_of(const PlacedCall& effect) {
    std::set<std::size_t> sites{effect.site};
    for (const PlacedCall& change : run_.changes_of(effect)) {
      sites.insert(change.site);
    }
    return sites;
  }

  // What has been done for the request, on all machines.
  Served served_for(const PlacedCall& request) {
    Served served;
    for (std::vector<PlacedCall> open{request}; !open.empty();) {
      const PlacedCall parent = open.back();
      open.pop_back();
      for (const PlacedCall& child : run_.children_of(parent)) {
        open.push_back(child);
        served.has_used_a_store |= run_.call_of(child).is_at_store();
        if (run_.is_effect(child) && !is_second_hop(child)) {
          served.effects.merge(shape_of(child));
        }
      }
    }
    return served;
  }

  Role role_of_request(const PlacedCall& it) {
    const Served served = served_for(it);
    const std::span<const PlacedCall> children = run_.children_of(it);
    const bool is_passed_on = !children.empty() && is_second_hop(children.front());
    if (served.effects.empty() && served.has_used_a_store) {
      return is_second_hop(it) ? Role::detail : Role::read;
    }
    if (is_second_hop(it)) {
      return Role::from_proxy;
    }
    return is_passed_on ? Role::to_proxy : Role::effect;
  }

  Role role_of(const PlacedCall& it) {
    const calls::Call& call = run_.call_of(it);
    if (!call.is_at_store()) {
      return role_of_request(it);
    }
    if (run_.is_effect(it)) {
      return Role::effect;
    }
    const bool is_idle_write = !call.request.writes.empty() && !run_.leaves_transaction_open(it);
    if (is_idle_write) {
      return Role::check;
    }
    const calls::Footprint& footprint = run_.footprint_of(it);
    if (!is_plain_read(footprint) || !looks_at_changes(footprint, changed_)) {
      return Role::detail;
    }
    const auto is_later_effect = [&](const PlacedCall& other) {
      return other.call > it.call && run_.is_effect(other);
    };
    return std::ranges::any_of(run_.work_of(it), is_later_effect) ? Role::check : Role::read;
  }

  void mark_request(const PlacedCall& it) {
    if (run_.caller_of(it).is_provider) {
      seen_call(it).outcome += " to " + type_of_event(run_.call_of(it).request);
    }
    if (const Served served = served_for(it); !served.effects.empty()) {
      sites_[it.site].access = Access::write;
      seen_call(it).outcome += fmt::format(" with {}", fmt::join(served.effects, " "));
    }
  }

  // A payment may have happened before the request: an event tells of it, or a look at the
  // provider. Likewise, the webhook of any other service tells of something that it has done.
  void mark_gap_before(const PlacedCall& second) {
    const std::vector<PlacedCall>& work = run_.work_of(second);
    const auto first = std::find_if(work.rbegin(), work.rend(), [&](const PlacedCall& it) {
      return it.call < second.call && (run_.is_effect(it) || run_.callee_of(it).is_provider);
    });
    if (const PlacedCall& root = run_.root_of(second);
        first == work.rend() && run_.call_of(second).is_at_store() && root.call != second.call &&
        run_.call_of(root).protocol == calls::Protocol::http && !run_.caller_of(root).is_client) {
      Gap& before = sites_[second.site].gap_before;
      before = std::max(before,
                        run_.caller_of(root).is_provider ? Gap::at_payment : Gap::between_commits);
    }
    if (first == work.rend() || first->site == second.site) {
      return;
    }
    const bool is_at_payment =
        run_.callee_of(*first).is_provider || run_.callee_of(second).is_provider;
    const bool are_commits =
        is_at_sql_server(run_.call_of(*first)) && is_at_sql_server(run_.call_of(second));
    const Gap gap = is_at_payment ? Gap::at_payment
                    : are_commits ? Gap::between_commits
                                  : Gap::between_writes;
    if (run_.is_effect(*first)) {
      sites_[first->site].gap_after = std::max(sites_[first->site].gap_after, gap);
    }
    sites_[second.site].gap_before = std::max(sites_[second.site].gap_before, gap);
    seen_call(second).outcome += fmt::format(" after {}", first->site);
  }

  RunCalls& run_;
  std::vector<SeenSite>& sites_;
  std::set<std::pair<std::size_t, std::string>> served_operations_;  // with their services
  calls::Footprint changed_;  // the tables and keys that the run has changed
};

}  // namespace

void mark_effects(RunCalls& run, std::vector<SeenSite>& sites) { EffectMarker(run, sites).mark(); }

}  // namespace aim
