// The process that holds one snapshot of AimedSnapshots, and the requests that it takes. It ends
// when its channel is hung up and its forks have ended.
#pragma once

#include <sys/types.h>

#include <functional>
#include <optional>

#include "properties/engine/processes/channel.h"
#include "properties/engine/runs/system.h"
#include "traces/trial/engine/setup.h"
#include "traces/trial/play.h"

namespace trial {

// How a system makes the run of an aimed task.
struct AimedRunner {
  std::function<Setup(const fuzz::Task&)> setup_for;
  // Makes the Play of the task, hands it to `play`, and describes what that returns.
  std::function<runs::PlayedSeed(const fuzz::Task&, const std::function<Played(Play)>& play)> run;
};

// Starts a child that runs the seed of `task` without faults up to `at`, and then serves
// `requests`. REQUIRES: this process has the snapshot of the seed's start-up.
pid_t start_server(const fuzz::Task& task, simnet::Time at, const AimedRunner& runner,
                   const traces::Channel& requests);
// Makes a fork of `server` go on to `at`, and then serve `requests`.
void fork_server(const traces::Channel& server, simnet::Time at, const traces::Channel& requests);

// In a worker: waits for the run of `task`, whose setup this is, as for a ServedJob.
// Null: the server has gone, or the run cannot go on from its snapshot.
std::optional<runs::PlayedSeed> play_at_server(const traces::Channel& server,
                                               const fuzz::Task& task, const Setup& setup);

}  // namespace trial
