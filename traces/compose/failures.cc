#include "traces/compose/failures.h"

#include <algorithm>
#include <array>
#include <set>

#include "properties/engine/runs/signature.h"
#include "simnet/calls/bytes.h"
#include "system/text/text.h"
#include "traces/compose/project/date.h"

namespace compose {
namespace {

// Adds the servers that are down for good, or have ended again and again. Those that still fail are
// part of the signature, because a client fails with the same words whatever stops its server.
void add_failed_servers(Failure& failure, simnet::Time now, const Replicas& replicas) {
  std::set<std::string> signatures;
  for (const Replica& replica : replicas) {
    if (replica.service.role != Role::server || replica.service.is_bank || !replica.failure) {
      continue;
    }
    const bool is_down = replica.code.value_or(0) != 0;
    const bool fails_often = replica.restarts >= kRepeatedFailures;
    if (is_down || fails_often) {
      failure.what += "; " + replica.failure->what;
    }
    if (is_down || (fails_often && now - replica.failed_at < trial::Run::kRecent)) {
      signatures.insert(replica.failure->signature);
    }
  }
  for (const std::string& signature : signatures) {
    failure.signature += "; " + signature;
  }
}

// Of the first replica that has met one. The message of a failed replica has its gaps already.
std::string gaps_of_service(const std::string& service, trial::Run& run, const Replicas& replicas) {
  for (const Replica& replica : replicas) {
    if (replica.service.name != service || replica.failure) {
      continue;
    }
    if (std::string gaps = gaps_of(run, replica); !gaps.empty()) {
      return gaps;
    }
  }
  return {};
}

std::string hint_at_date(const Failure& failure, trial::Run& run, const Replicas& replicas) {
  // As OpenSSL, Node.js, Go, Java and libraries for JSON Web Tokens put it.
  constexpr std::array kSigns{"not yet valid",      "not_yet_valid",      "notyetvalid",
                              "not valid yet",      "cert_has_expired",   "certificate has expired",
                              "certificateexpired", "used before issued", "license has expired"};
  std::string said = failure.what;
  for (const Replica& replica : replicas) {
    said += replica.lines.shown();
  }
  said = calls::lower_case(said);
  if (std::ranges::none_of(kSigns,
                           [&](const char* it) { return said.find(it) != std::string::npos; })) {
    return {};
  }
  return fmt::format("; the simulated date is {}, and `date` of x-drawproof sets it",
                     date_text(run.world().date()));
}

}  // namespace

Failure exit_of(const Replica& replica, int code) {
  const std::string reason = replica.lines.reason();
  const std::string ends = fmt::format("{} ends with code {}", replica.host->name(), code);
  if (reason.empty()) {  // the code is all that tells one failure from another
    return {ends, fmt::format("{}: {}", replica.service.name, code)};
  }
  return {fmt::format("{}, after \"{}\"", ends, reason),
          fmt::format("{}: {}", replica.service.name, fuzz::signature_of(reason))};
}

std::string gaps_of(trial::Run& run, const Replica& replica) {
  return run.gaps_of(replica.host->name(), replica.started, run.world().now());
}

Failure with_causes(Failure failure, trial::Run& run, const Replicas& replicas) {
  const simnet::Time now = run.world().now();
  add_failed_servers(failure, now, replicas);
  for (const Replica& replica : replicas) {
    if (replica.service.role == Role::server && !replica.failure) {
      failure.what += run.gaps_of(replica.host->name(), now - trial::Run::kRecent, now);
    }
  }
  return failure;
}

Failure failed_wait(const std::string& what, const Words& awaited, trial::Run& run,
                    const Replicas& replicas) {
  Failure failure{what, fuzz::signature_of(what)};
  add_failed_servers(failure, run.world().now(), replicas);
  for (const std::string& service : awaited) {
    failure.what += gaps_of_service(service, run, replicas);
  }
  return failure;
}

void report(trial::Run& run, const Replicas& replicas, const std::string& property,
            Failure failure) {
  failure.what += hint_at_date(failure, run, replicas);
  run.violated_with_signature(property, std::move(failure.what), std::move(failure.signature));
}

}  // namespace compose
