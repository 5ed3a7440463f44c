// A workload: what each user wants, when, and how he behaves. It is plain data that can be written
// and read as JSON (docs/lottery/scenario-files.md, Workloads). A workload, a scenario, a seed
// and a plan make a universe. Users and intents have names, so removing one does not change the
// others.
//
// Decisions:
// - A user who is not in the workload keeps a machine, with a process that does nothing. So the
//   numbers and addresses of all hosts and the recorded random choices stay the same, and a plan
//   may still name the machine.
// - The browser, not the user, chooses the level of a read (session or linear), because the number
//   of reads while it waits for an outcome is not known before the run.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "faults/input.h"
#include "properties/lottery/universe/scenario.h"
#include "system/lottery/simulated/client/intent.h"
#include "system/lottery/simulated/staff/staff_step.h"

namespace properties {

struct User {
  std::string name;             // one of Scenario::clients()
  std::int64_t arrives_ms = 0;  // virtual, from the start of the universe
  std::vector<lottery::Intent> intents;
  bool collects = false;  // has his winnings paid out after the draw
  bool operator==(const User&) const = default;
};

struct Workload {
  std::vector<User> users;  // each at most once; other users do nothing
  std::vector<lottery::StaffStep> steps = {};  // of the staff of a scripted scenario
  bool operator==(const Workload&) const = default;

  std::size_t intents() const;
};

inline constexpr std::int64_t kWorkloadVersion = 1;
inline constexpr std::int64_t kIntentsPerUserMax = 1000;
inline constexpr std::size_t kTriesMax = 10;  // per intent

// The workload that the seed draws for the scenario. Each decision has its own random stream, which
// depends on the user's name, the intent's number and the kind of decision.
Workload draw_workload(const Scenario& scenario, std::uint64_t seed);

faults::Json to_json(const Workload& workload);
// `where` is the file's name. Errors: faults::InputError naming file and field.
Workload workload_from_json(const faults::Json& json, const std::string& where,
                            const Scenario& scenario);

// Whether Intent::posts may have this path. Reservations, payments by card and payouts have members
// of their own, because the browser does more for them than send a request.
bool may_be_posted(std::string_view path);

}  // namespace properties
