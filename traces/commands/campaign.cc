// `campaign` shows the database of campaigns, or merges several of them.
#include <CLI/CLI.hpp>
#include <cstdio>
#include <filesystem>
#include <memory>

#include "faults/input.h"
#include "traces/commands/campaign_report.h"
#include "traces/commands/systems.h"
#include "traces/fuzz/campaign_file.h"
#include "traces/fuzz/merge.h"
#include "system/text/text.h"

namespace commands {
namespace {

struct CampaignOptions {
  std::string db;
  std::vector<std::string> others;
  bool json = false;
};

int show(const Choose& choose, const CampaignOptions& options) {
  Clues clues{.need = Need::words_only, .campaign = options.db};
  const Chosen latest = choose(clues);
  fuzz::CampaignFile file(options.db, fuzz::Access::read);
  fuzz::Overview overview = fuzz::overview(file.database());
  overview.code = code_of(overview.findings);
  std::map<std::string, Chosen> by_scenario;
  const auto system_of = [&](const fuzz::FindingView& finding) -> const runs::System& {
    clues.scenario = finding.smallest.scenario;
    Chosen& chosen = by_scenario[clues.scenario];
    if (!chosen.system) {
      chosen = choose(clues);
    }
    return *chosen.system;
  };
  if (options.json) {
    traces::say("{}", traces::indented(overview_json(*latest.system, overview, system_of)));
  } else {
    print_overview(*latest.system, overview, system_of);
  }
  return kHolds;
}

// Writes the new database under a temporary name first, so that a failure or a kill leaves no
// incomplete one.
int merge(const CampaignOptions& options) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (fs::exists(options.db, error)) {
    throw faults::InputError(options.db + ": exists already; name a file that does not");
  }
  std::string half = options.db + ".part";
  while (fs::exists(half, error)) {  // it may be somebody else's
    half += ".part";
  }
  std::uint64_t different = 0;
  std::string text;  // printed only if everything succeeds
  try {
    fuzz::CampaignFile into(half, fuzz::Access::create);
    for (const std::string& path : options.others) {
      fuzz::CampaignFile other(path, fuzz::Access::read);
      const fuzz::Merged merged = fuzz::merge(into.database(), other.database());
      different += merged.different;
      text += fmt::format(
          "{}: {} new runs, {} runs that another database had too, {} of these with a different "
          "result\n",
          path, merged.runs, merged.known, merged.different);
    }
  } catch (...) {
    fs::remove(half, error);
    throw;
  }
  fs::rename(half, options.db, error);
  if (error) {
    throw faults::InputError(options.db + ": cannot be written: " + error.message());
  }
  traces::say("{}", text);
  return different == 0 ? kHolds : kNonDeterminism;
}

}  // namespace

CLI::App& campaign_command(CLI::App& program, const Choose& choose, Action& action) {
  auto options = std::make_shared<CampaignOptions>();
  CLI::App* campaign =
      program.add_subcommand("campaign", "Show or merge the databases that `fuzz` writes");
  campaign->require_subcommand(1);
  CLI::App* shown = campaign->add_subcommand(
      "show", "Print the runs, verdicts, faults and findings of a database");
  shown->add_option("db", options->db, "The database")->required();
  shown->add_flag("--json", options->json, "Print them as JSON");
  shown->callback([choose, options, &action] {
    action = [&] { return show(choose, *options); };
  });
  CLI::App* merged = campaign->add_subcommand(
      "merge",
      "Merge several databases into a new one. The exit code is 4 if the same run has\n"
      "different digests in two of them");
  merged->add_option("out", options->db, "The new database; the file must not exist")->required();
  merged->add_option("db", options->others, "The databases to merge")->required();
  merged->callback([options, &action] { action = [options] { return merge(*options); }; });
  return *campaign;
}

}  // namespace commands
