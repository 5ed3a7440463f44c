#include "traces/compose/own_output.h"

#include <algorithm>
#include <filesystem>

#include "traces/findings/own_files.h"
#include "traces/findings/trace_files.h"

namespace compose {
namespace {

bool is_own_finding(const std::filesystem::directory_entry& entry) {
  using commands::FileKind;
  std::error_code error;
  return entry.is_regular_file(error) && entry.file_size(error) > 0 &&
         (entry.path().extension() == commands::kFixedExtension ||
          is_own_file(entry.path(), FileKind::trace) || is_own_file(entry.path(), FileKind::page));
}

bool has_only_findings(const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  std::error_code error;
  for (fs::recursive_directory_iterator it(folder, error), end; !error && it != end;
       it.increment(error)) {
    if (std::error_code ignored; !it->is_directory(ignored) && !is_own_finding(*it)) {
      return false;
    }
  }
  return !error || error == std::errc::no_such_file_or_directory;
}

}  // namespace

void hide_own_output(Project& project) {
  namespace fs = std::filesystem;
  const fs::path folder = fs::weakly_canonical(fs::absolute(project.file).parent_path());
  std::set<std::string> paths{folder / kRegressionsFolder};
  if (has_only_findings(folder / "findings")) {
    paths.insert(folder / "findings");
  }
  if (const std::string campaign = folder / "campaign.db";
      is_own_file(campaign, commands::FileKind::campaign)) {
    paths.insert({campaign, campaign + "-journal"});
  }
  for (Service& service : project.services) {
    service.program.hidden_paths = paths;
  }
}

}  // namespace compose
