// A server's side of a backup. For each connection it copies its database a little at a time, while
// it goes on working, and sends the copy and the files that belong to it.
//
// The caller sends one frame, kBackupWish. Each frame of the answer begins with a BackupFrame.
#pragma once

#include <cstdint>
#include <string_view>

#include "system/store/backup_source.h"

namespace serve {

inline constexpr std::uint16_t kBackupPort = 7002;
inline constexpr std::string_view kBackupWish = "backup 1";
inline constexpr env::Duration kBackupSilence = std::chrono::seconds(30);  // then either gives up

enum class BackupFrame : char {
  wait = 'W',     // the copy is being made
  file = 'F',     // with the name of the next one
  bytes = 'B',    // of that file
  end = 'E',      // that was all
  refusal = 'R',  // with a sentence that says why
};

// Listens at kBackupPort. Makes one backup at a time.
void offer_backups(env::Env& env, store::BackupSource source);

}  // namespace serve
