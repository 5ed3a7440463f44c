#include "properties/universe/folder_mishaps.h"

#include "simnet/disk.h"

namespace properties {

void delete_files_by_mishap(simnet::Host& host) {
  constexpr std::pair<std::string_view, std::string_view> kFiles[]{
      {kDatabaseDeleted, "books.db"},
      {kDatabaseDeleted, "books.db-journal"},
      {kLogDeleted, "log-1"},
      {kLogDeleted, "log-2"},
      {kLogDeleted, "log-head"},
      {kLogFileDeleted, "log-1"},
      {kHistoryDeleted, "log-past-0"},
      {kHeadDeleted, "log-head"},
      {kFoundersDeleted, "log-founders"}};
  for (const auto& [setting, file] : kFiles) {
    if (host.setting(setting, 0) != 0) {
      host.disk().lose_file(file);
    }
  }
}

}  // namespace properties
