#include "traces/compose/workload.h"

#include <algorithm>
#include <array>
#include <map>

#include "simnet/calls/sql_effects.h"
#include "system/text/json_text.h"
#include "system/text/text.h"

namespace compose {
namespace {

using SpotKind = traces::BlindSpot::Kind;

const Service& service_at(const Replicas& replicas, simnet::HostId host) {
  return std::ranges::find(replicas, host, [](const Replica& it) { return it.host->id(); })
      ->service;
}

bool has_role(const Project& project, Role role) {
  return std::ranges::any_of(project.services, [role](const Service& it) {
    return it.role == role && !it.machines.empty();
  });
}

// A final service that has called nobody, and has seen no file that the run has shared with it, has
// not looked at the system.
bool has_observing_checker(const Project& project, const Replicas& replicas) {
  const auto is_shared = [&](const std::string& source) {
    return std::ranges::any_of(project.services, [&](const Service& other) {
      return other.role != Role::final && std::ranges::any_of(other.sources, [&](const auto& it) {
               return it.second.starts_with(source) || source.starts_with(it.second);
             });
    });
  };
  const auto is_data = [](const std::string& name) {
    return !name.ends_with('/') && !name.ends_with(".pyc");
  };
  return std::ranges::any_of(replicas, [&](const Replica& replica) {
    const simnet::Disk* const disk = replica.host->used_disk();
    const auto has_new_file = [&](const auto& mount) {
      return disk != nullptr && is_shared(mount.second) &&
             std::ranges::any_of(disk->files_from(mount.first), is_data);
    };
    return replica.service.role == Role::final &&
           (replica.has_used_network || std::ranges::any_of(replica.service.sources, has_new_file));
  });
}

bool has_check_besides_queries(const Project& project, const Replicas& replicas,
                               bool checks_itself) {
  return !project.tables.empty() || checks_itself || has_observing_checker(project, replicas);
}

// What is sent in an unknown protocol may go to a database.
bool may_store_unseen(const Workload& workload) {
  return std::ranges::any_of(workload.calls, [&](const calls::Call& call) {
    return call.protocol == calls::Protocol::unknown && call.caller != call.callee &&
           call.request_transfer.sent_us >= traces::microseconds(workload.from) &&
           service_at(workload.replicas, call.caller).role != Role::final;
  });
}

bool is_accepted(const calls::Call& call) {
  return call.answer && !call.answer->has_failed &&
         (call.protocol != calls::Protocol::http ||
          !(is_refused(call) || has_failed(call, {.is_heard = true})));
}

// The responses that the clients have got.
struct Responses {
  bool has_accepted_any = false;
  bool has_accepted_write = false;
  bool has_refusal = false;
  bool has_only_redirects = true;      // among the accepted writes
  const calls::Call* write = nullptr;  // the last request that asks for one
};

Responses responses_in(const Workload& workload) {
  Responses seen;
  for (const calls::Call& call : workload.calls) {
    if (service_at(workload.replicas, call.caller).role != Role::client ||
        call.protocol == calls::Protocol::sqlite) {
      continue;
    }
    // An exchange that is not decoded may be a write.
    const bool writes = !call.request.writes.empty() || call.protocol == calls::Protocol::unknown;
    seen.write = writes ? &call : seen.write;
    seen.has_accepted_any = seen.has_accepted_any || is_accepted(call);
    seen.has_accepted_write = seen.has_accepted_write || (writes && is_accepted(call));
    const bool is_http = call.protocol == calls::Protocol::http;
    const bool is_redirect = is_http && call.answer && status_of(call) / 100 == 3;
    seen.has_only_redirects =
        seen.has_only_redirects && (!writes || !is_accepted(call) || is_redirect);
    // Only HTTP says "no" in a way that is known, and a redirect may mean either.
    seen.has_refusal =
        seen.has_refusal || !is_http || (writes && (!is_accepted(call) || is_redirect));
  }
  return seen;
}

// Empty: a request has changed something.
std::string why_nothing_changed(const Workload& workload, const Responses& seen) {
  const bool has_changes = !workload.changes.tables.empty() || workload.has_charges;
  if (seen.write != nullptr && !seen.has_accepted_write) {
    const calls::Call& call = *seen.write;
    return fmt::format("{} got {}", call.request.operation,
                       call.answer ? call.answer->status : "no response");
  }
  if (seen.write == nullptr && !workload.checks_itself) {
    if (!has_role(workload.project, Role::client)) {
      return "no service has the role `client`";
    }
    if (!has_changes) {
      return seen.has_accepted_any ? "the clients only read"
                                   : "no request of a client was accepted";
    }
  }
  if (!has_changes && !workload.checks_itself && !may_store_unseen(workload)) {
    if (workload.changes.has_database) {
      return "no database has committed a change";
    }
    if (seen.has_only_redirects && !workload.has_changed_a_disk) {
      return "each write was redirected, and no server has written a file";
    }
  }
  const auto reads_bank = [](const RowQuery& it) {
    return provided_tables_of(it).contains(rows::kChargesTable) ||
           provided_tables_of(it).contains(rows::kRefundsTable);
  };
  const bool checks_charges =
      workload.has_charges && (!workload.project.tables.empty() ||
                               std::ranges::any_of(workload.project.checks, reads_bank));
  if (workload.project.has_row_checks() && !workload.changes.concerns_a_check && !checks_charges) {
    return "no commit changed a table that `checks` or `tables` name (if a job does that later, "
           "make `rest` longer)";
  }
  return {};
}

// The writes of clients that only ever get an error which says that they were not served. A login
// that succeeds must not hide that no checkout does.
std::set<std::string> failed_writes(const Workload& workload) {
  constexpr std::array kNotServed{401, 403, 404, 405};
  constexpr int kFirstServerError = 500;
  std::map<std::string, std::string> errors;  // by operation; empty: it has had another response
  for (const calls::Call& call : workload.calls) {
    if (call.protocol != calls::Protocol::http || !call.answer || call.request.writes.empty() ||
        service_at(workload.replicas, call.caller).role != Role::client) {
      continue;
    }
    std::string& error =
        errors.try_emplace(call.request.operation, call.answer->status).first->second;
    if (status_of(call) < kFirstServerError &&
        std::ranges::count(kNotServed, status_of(call)) == 0) {
      error.clear();
    }
  }
  std::set<std::string> failed;
  for (const auto& [operation, error] : errors) {
    if (!error.empty()) {
      failed.insert(fmt::format("{} got {}", operation, error));
    }
  }
  return failed;
}

// One call is one step for the aimed search, whatever the database does inside it.
std::set<std::string> calls_of_stored_code(const Workload& workload) {
  std::set<std::string> seen;
  std::set<std::string> found;
  for (const calls::Call& call : workload.calls) {
    const bool is_mysql = call.protocol == calls::Protocol::mysql;
    if ((!is_mysql && call.protocol != calls::Protocol::postgres) ||
        call.request_transfer.sent_us < traces::microseconds(workload.from) ||
        call.parent == calls::kNone || !seen.insert(call.request.operation).second) {
      continue;
    }
    const calls::Dialect dialect = is_mysql ? calls::Dialect::mysql : calls::Dialect::postgres;
    const auto is_own = [](const std::string& function) { return !function.starts_with("pg_"); };
    for (const calls::SqlEffect& effect :
         sql_effects(call.request, dialect, calls::Functions::listed)) {
      if (effect.is_procedure || (effect.kind == calls::SqlEffect::Kind::read &&
                                  std::ranges::any_of(effect.functions, is_own))) {
        found.insert(call.request.operation);
      }
    }
  }
  return found;
}

}  // namespace

bool checks_state(const Project& project, const Replicas& replicas, bool checks_itself) {
  return has_check_besides_queries(project, replicas, checks_itself) ||
         !std::ranges::all_of(project.checks, is_constant);
}

traces::BlindSpots blind_spots_of(const Workload& workload, const trial::Run& run) {
  constexpr std::size_t kStatement_bytes = 100;
  const Project& project = workload.project;
  const Responses seen = responses_in(workload);
  traces::BlindSpots spots;
  if (const std::string why = why_nothing_changed(workload, seen); !why.empty()) {
    spots.insert({.kind = SpotKind::no_write, .subject = run.cleaned(why)});
  } else if (const std::set<std::string> failed = failed_writes(workload); !failed.empty()) {
    for (const std::string& request : failed) {
      traces::add(spots, {{.kind = SpotKind::failed_write, .subject = run.cleaned(request)}});
    }
  } else if (!workload.changes.empty_tables.empty() &&
             !has_check_besides_queries(project, workload.replicas, workload.checks_itself)) {
    for (const std::string& table : workload.changes.empty_tables) {
      spots.insert({.kind = SpotKind::empty_table, .subject = run.cleaned(table)});
    }
  } else if (project.has_row_checks() && !seen.has_refusal) {
    spots.insert({.kind = SpotKind::no_refusal});
  }
  const bool is_checked = checks_state(project, workload.replicas, workload.checks_itself);
  const bool may_store = may_store_unseen(workload);
  const auto can_fail = [may_store](const Service& it) {
    return it.role == Role::server ? it.health && !may_store
                                   : it.role == Role::client && it.retries == Retries::own;
  };
  if (!is_checked && !workload.changes.tables.empty()) {
    for (const std::string& table : workload.changes.tables) {
      traces::add(spots, {{.kind = SpotKind::unchecked_rows, .subject = run.cleaned(table)}});
    }
  } else if (!is_checked && !workload.has_charges &&
             std::ranges::none_of(project.services, can_fail)) {
    spots.insert({.kind = SpotKind::no_check});
  }
  for (const std::string& operation : calls_of_stored_code(workload)) {
    traces::add(spots, {{.kind = SpotKind::stored_code,
                         .subject = traces::shortened(run.cleaned(operation), kStatement_bytes)}});
  }
  return spots;
}

std::string set_up_error_of(const Replica& client, const ClientExperience& met,
                            const trial::Run& run) {
  const Service& service = client.service;
  const std::string start = fmt::format("{}: {} fails without faults", service.place, service.name);
  if (!client.unknown_host.empty() && !met.has_got_a_response) {
    return fmt::format(
        "{}, after it asked for {}. The simulation is offline: give the service a local copy of "
        "what it loads, or give that name to a service as an alias",
        start, client.unknown_host);
  }
  if (service.has_default_retries && !met.declined.empty() && !met.has_got_an_error) {
    return fmt::format(
        "{}, after the response {}. If that refusal is correct, write `retries: requests` under "
        "x-drawproof, and the checks decide. If the client's own verdict counts, write `retries: "
        "own`",
        start, run.cleaned(met.declined));
  }
  return {};
}

std::string call_across_networks(const Replicas& replicas, const std::vector<calls::Call>& calls) {
  // The services that drawproof's own file adds know nothing of the project's networks.
  const auto is_of_project = [](const Service& it) {
    return it.role == Role::server && !it.is_bank && !it.has_outside_name();
  };
  for (const calls::Call& call : calls) {
    const Service& caller = service_at(replicas, call.caller);
    const Service& callee = service_at(replicas, call.callee);
    if (is_of_project(caller) && is_of_project(callee) &&
        std::ranges::find_first_of(caller.networks, callee.networks) == caller.networks.end()) {
      return fmt::format("{}: networks: {} calls {}, but they share no network", caller.place,
                         caller.name, callee.name);
    }
  }
  return {};
}

}  // namespace compose
