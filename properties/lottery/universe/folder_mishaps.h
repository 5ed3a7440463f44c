// What an operator may do to the folder of a replica while its process is down. Each is a setting
// of the host, which counts when the process starts. A plan pairs it with a crash or a restart. The
// swarm draws none of them, because a lottery need not survive lost files on a majority of its
// voters.
#pragma once

#include <array>
#include <string_view>

#include "simnet/host.h"
#include "system/env/env.h"

namespace properties {

// It was copied to another disk, so the replica cannot know that its files are the latest.
inline constexpr std::string_view kFolderMoved = "folder.moved";
// The log has the format of the first release, as at the first start after an upgrade from that.
inline constexpr std::string_view kLogDowngraded = "folder.log_downgraded";
inline constexpr std::string_view kDatabaseDeleted = "folder.database_deleted";
inline constexpr std::string_view kLogDeleted = "folder.log_deleted";
inline constexpr std::string_view kLogFileDeleted = "folder.log_file_deleted";  // one of the two
inline constexpr std::string_view kHistoryDeleted = "folder.history_deleted";   // its first file
inline constexpr std::string_view kHeadDeleted = "folder.head_deleted";         // its second copy
inline constexpr std::string_view kFoundersDeleted = "folder.founders_deleted";

inline constexpr std::array kFolderMishaps{kFolderMoved,     kDatabaseDeleted, kLogFileDeleted,
                                           kLogDeleted,      kHistoryDeleted,  kHeadDeleted,
                                           kFoundersDeleted, kLogDowngraded};

// Those that the host's settings name.
void delete_files_by_mishap(simnet::Host& host, env::Env& env);

// For kLogDowngraded. An error of the disk leaves it half done. S59 judges that no entry is lost.
void downgrade_log(simnet::Host& host, env::Env& env);

}  // namespace properties
