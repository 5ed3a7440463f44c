#include "properties/lottery/universe/backups.h"

#include "properties/lottery/monitors/log_files.h"
#include "system/env/async.h"
#include "system/lottery/protocol/player_events.h"
#include "system/store/error.h"

namespace properties {
namespace {

env::awaitable<void> take_backups(env::Env* env, store::BackupSource source) {
  for (;;) {
    const std::chrono::milliseconds pause(env->random("backup") % 30'000);
    co_await env::sleep_for(*env, pause);
    const bool is_current = co_await source.is_current();
    if (!is_current) {
      continue;
    }
    try {
      source.commit();
    } catch (const store::Error& error) {
      env->fail_stop(error.what());
      co_return;
    }
    try {
      const std::shared_ptr<void> held = source.hold();
      const std::vector<store::FilePart> parts = source.other_files();
      probe::tracepoint(BackupListed{parts});
      co_await env::sleep_for(*env, pause / 3);
      for (const store::FilePart& part : parts) {
        const bool is_whole = store::PlainFile(part.file).size() >= part.bytes;
        env->emit(lottery::TesterGot{"backup", "a backup's read of " + part.file.path, 200, "whole",
                                     200, is_whole ? "whole" : "cut", INT64_MAX});
      }
    } catch (const store::Error&) {
      continue;  // this backup has failed, and the replica goes on
    }
  }
}

}  // namespace

void simulate_backups(env::Env& env, store::BackupSource source) {
  if (source.hold) {
    env::spawn(env, take_backups(&env, std::move(source)));
  }
}

}  // namespace properties
