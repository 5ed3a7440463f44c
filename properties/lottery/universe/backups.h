// What a backup does to a replica that goes on working: now and then it commits the database and
// holds the log for some seconds, during which the files that it was given must keep their bytes.
// S59 judges that. Nothing is copied or restored; tests/e2e/release does that with the real
// program.
#pragma once

#include "system/store/backup_source.h"

namespace properties {

// For lottery::Deployment::offer_backups.
void simulate_backups(env::Env& env, store::BackupSource source);

}  // namespace properties
