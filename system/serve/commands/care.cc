// What operators do with the data of a lottery: `backup`, `restore` and `doctor`.
#include <filesystem>

#include "system/input/options.h"
#include "system/input/say.h"
#include "system/serve/backup/backup.h"
#include "system/serve/backup/examination.h"
#include "system/serve/backup/restore.h"
#include "system/serve/commands/commands.h"
#include "system/serve/commands/desk_call.h"
#include "system/serve/words.h"

namespace cli {
namespace {

struct CareChoice {
  std::string folder;  // the command's argument
  DeskPlace place;
  std::string bank;
  std::vector<std::string> remains;
};

int back_up(const CareChoice& choice) {
  const std::unique_ptr<serve::Office> office = choice.place.open();
  try {
    const serve::Backup backup = serve::take_backup(*office, choice.folder);
    input::say("{} has the lottery as it was at {}, entry {}. It holds its secrets, too.\n",
               choice.folder, serve::utc_time(backup.at_us), backup.entry);
    return kHolds;
  } catch (const serve::NoBackup& error) {
    input::say(stderr, "drawproof: {}\n", input::harmless(error.what()));
    return kLivenessViolated;
  }
}

int restore(const CareChoice& choice) {
  input::say("{}", serve::restore(choice.folder, choice.place.data, choice.bank, choice.remains));
  return kHolds;
}

std::vector<std::string> data_folders(const std::string& folder) {
  std::vector<std::string> found = serve::DataFolder::find_all(folder);
  if (found.empty()) {
    throw input::InputError(folder +
                            ": expected a folder of `drawproof serve`, with its file `lock`");
  }
  return found;
}

int doctor(const CareChoice& choice) {
  const bool is_backup = std::filesystem::exists(choice.folder + "/" + serve::kBackupList);
  std::vector<std::string> problems;
  for (const std::string& folder :
       is_backup ? std::vector{choice.folder} : data_folders(choice.folder)) {
    const serve::Examination found =
        is_backup ? serve::examine_backup(folder) : serve::examine(folder, serve::Depth::whole);
    input::say("{}\n", fmt::join(found.facts, "\n"));
    problems.insert(problems.end(), found.problems.begin(), found.problems.end());
  }
  input::say("\n{}\n", problems.empty() ? "Nothing is damaged or missing."
                                        : fmt::format("{}", fmt::join(problems, "\n")));
  return problems.empty() ? kHolds : kSafetyViolated;
}

}  // namespace

void add_care(CLI::App& program, Action& action) {
  const auto choice = std::make_shared<CareChoice>();
  const auto add = [&](const char* name, int (*work)(const CareChoice&), const char* about,
                       const char* folder) {
    CLI::App* command = program.add_subcommand(name, about);
    command->add_option("folder", choice->folder, folder)->required();
    command->callback([=, &action] { action = [=] { return work(*choice); }; });
    return command;
  };
  CLI::App* backup = add("backup", back_up,
                         "Copy a lottery while people buy: its ledger, bank and auditor up to one\n"
                         "moment. The exit code is 3 if a server does not give its part now",
                         "A new folder for the backup");
  choice->place.add_to(*backup);
  CLI::App* restoring =
      add("restore", restore,
          "Make the folder of a lottery in one process from a backup, and say what is lost",
          "The backup");
  restoring->add_option("--data", choice->place.data, "A new folder for the lottery")
      ->capture_default_str();
  restoring->add_option("--bank", choice->bank,
                        "Folder of the bank, if it is still there: what was paid since the backup\n"
                        "gets its ticket, or is refunded");
  restoring
      ->add_option("--remains", choice->remains,
                   "Other folders that are left of the lottery, for later passwords, breaks "
                   "and\npayouts. A bank among them counts as --bank")
      ->allow_extra_args(false);
  add("doctor", doctor,
      "Read all files of a lottery that does not run, and change none: say what is in them, what "
      "is\n"
      "damaged, and what to do. The exit code is 1 if something is",
      "A data folder, a folder with several, or a backup");
}

}  // namespace cli
