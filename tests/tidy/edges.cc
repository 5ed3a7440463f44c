#include "tests/tidy/edges.h"

#include <algorithm>
#include <regex>
#include <sstream>

namespace tidy {
namespace {

struct Module {
  std::string_view folder;
  std::set<std::string_view> modules;    // folders, or single headers, that it may include
  std::set<std::string_view> externals;  // first words of <...> includes, beyond C++ and C
};

constexpr std::string_view kCodec = "system/rpc/codec.h";
constexpr std::string_view kParse = "system/rpc/parse.h";
constexpr std::string_view kBinary = "system/rpc/binary.h";
constexpr std::string_view kThreshold = "system/probe/threshold.h";
constexpr std::string_view kInvariant = "system/probe/invariant.h";
constexpr std::string_view kLedgerClient = "system/lottery/ledger/ledger_client.h";
constexpr std::string_view kEventSignature = "system/bank/event_signature.h";
constexpr std::string_view kQuicknet = "system/lottery/beacon/quicknet.h";
// The properties of one subject do not use those of another.
const std::set<std::string_view> kOfProperties = {
    "properties/lottery/evidence", "properties/lottery/reference", "system/lottery/protocol", kQuicknet,
    "system/lottery/web/forms.h", "system/env", "system/probe", "system/raft", "system/store",
    "system/rpc", "system/replica", "system/traffic/events.h", "simnet", "faults"};

std::set<std::string_view> with(std::set<std::string_view> some,
                                std::initializer_list<std::string_view> more) {
  some.insert(more);
  return some;
}

// What the systems, the commands and the reports may use. graph.h keeps them free of cycles.
const std::set<std::string_view> kPlatform = {
    "system/input", "system/text", "system/script", "system/probe", "system/sqlite", "simnet", "simnet/guests",
    "simnet/calls", "faults", "properties/engine", "properties/rows", "properties/rows/suggest", "properties/model",
    "traces"};

// traces/lottery and tests/ are not listed. They may use everything, except that traces/lottery may
// not use traces/cli. Of traces/cli only main() knows the lottery, so the rest builds without it.
const Module kModules[] = {
    {"system/probe", {}, {}},
    {"system/bls", {}, {"openssl"}},
    {"system/crypto", {}, {"openssl"}},
    {"system/input", {}, {"nlohmann", "fmt", "utf8proc.h"}},
    {"system/sqlite", {}, {"sqlite3.h", "xxhash.h"}},
    {"system/env", {}, {"boost"}},
    {"system/script", {}, {"boost", "duktape.h"}},
    {"system/raft", {"system/probe"}, {}},
    {"system/store", {"system/env", "system/probe", "system/sqlite"}, {"boost", "sqlite3.h", "xxhash.h", "zlib.h"}},
    {"system/rpc", {"system/env", "system/probe", "system/text/percent.h"}, {"boost", "nlohmann"}},
    {"system/rpc/websocket", {"system/rpc", "system/env", "system/probe"}, {"boost"}},
    {"system/traffic", {"system/env", "system/probe", "system/rpc"}, {"boost", "xxhash.h"}},
    {"system/real", {"system/env", "system/input"}, {"boost", "openssl"}},
    {"system/bank",
     {"system/crypto", "system/env", "system/probe", "system/rpc", "system/store",
      "system/traffic"},
     {"openssl"}},
    {"system/bank/command", {"system/bank", "system/input", "system/real"}, {"boost", "CLI"}},
    {"system/serve",
     {"system/env",
      "system/real",
      "system/rpc",
      "system/lottery/deployment",
      "system/lottery/web",
      "system/lottery/simulated/client",
      "system/lottery/protocol",
      "system/lottery/page",
      "system/lottery/machines/machines.h",
      "system/script",
      "system/store",
      "system/replica/log.h",
      "system/input",
      "system/lottery/rules",
      "system/lottery/bank/bank_books.h",
      "system/lottery/payments/payment_options.h",
      "system/lottery/auditor/auditor.h",
      "system/lottery/accounts",
      kInvariant},
     {"boost", "sodium.h", "sqlite3.h"}},
    {"system/serve/commands",
     {"system/serve", "system/env", "system/real", "system/rpc", "system/input", kInvariant,
      "system/replica/events.h", "system/lottery/protocol", "system/lottery/ledger",
      "system/lottery/accounts", "system/lottery/backoffice", "system/lottery/payments",
      "system/lottery/web/forms.h"},
     {"boost", "CLI"}},
    {"system/replica",
     {"system/env", "system/probe", "system/raft", "system/store", "system/rpc"},
     {"boost", "nlohmann", "sqlite3.h", "xxhash.h"}},
    {"system/lottery/protocol",
     {kCodec, kBinary, kThreshold, "system/rpc/event.h", "system/rpc/sized.h", "system/crypto",
      "system/bank/events.h", "system/bank/money.h", kEventSignature},
     {"boost", "openssl"}},
    // No clock, coroutine or network; the store knows the environment that gave it a file.
    {"system/lottery/rules",
     {"system/lottery/protocol", "system/store", "system/probe", "system/env/lookup.h"},
     {"openssl", "xxhash.h"}},
    {"system/lottery/ledger",
     {"system/lottery/protocol", "system/lottery/rules", "system/env", "system/probe",
      "system/store", "system/rpc", "system/replica", "system/traffic"},
     {"boost"}},
    {"system/lottery/edge",
     {"system/lottery/protocol", "system/lottery/page", "system/lottery/web/front.h", kLedgerClient,
      "system/crypto", "system/env", "system/probe", "system/rpc", "system/rpc/websocket",
      "system/traffic"},
     {}},
    {"system/lottery/app",
     {"system/lottery/protocol", "system/lottery/page", kLedgerClient, "system/env", "system/probe",
      "system/rpc", "system/traffic"},
     {"boost"}},
    {"system/lottery/worker",
     {"system/lottery/protocol", "system/lottery/rules/prize_check.h", kQuicknet, kLedgerClient,
      "system/env", "system/probe", "system/rpc", "system/traffic"},
     {}},
    {"system/lottery/controller",
     {"system/lottery/protocol", kLedgerClient, "system/env", "system/probe", "system/rpc",
      "system/traffic"},
     {}},
    {"system/lottery/backoffice",
     {"system/lottery/protocol", kLedgerClient, "system/lottery/payments",
      "system/lottery/web/forms.h", "system/lottery/accounts/guard.h", "system/env", "system/probe",
      "system/rpc", "system/traffic"},
     {}},
    {"system/lottery/simulated/staff",
     {"system/lottery/protocol", kLedgerClient, "system/lottery/backoffice",
      "system/lottery/payments", "system/env", "system/probe", "system/rpc", "system/traffic"},
     {}},
    {"system/lottery/auditor",
     {"system/lottery/protocol", kLedgerClient, "system/env", "system/probe", "system/rpc",
      "system/store"},
     {}},
    {"system/lottery/machines",
     {"system/lottery/protocol", "system/env", "system/probe", "system/rpc", "system/store"},
     {}},
    {"system/lottery/beacon",
     {"system/lottery/protocol", "system/bls", "system/env", "system/probe", "system/rpc"},
     {"boost"}},
    {"system/lottery/bank",
     {"system/lottery/protocol", "system/env", "system/probe", "system/rpc", "system/store",
      "system/traffic"},
     {}},
    {"system/lottery/payments",
     {"system/lottery/protocol", "system/lottery/web/forms.h", "system/lottery/worker/call_limit.h",
      "system/lottery/worker/failure_streak.h", "system/lottery/worker/tracepoints.h",
      "system/lottery/accounts/guard.h", kLedgerClient, kEventSignature, "system/env",
      "system/probe", "system/rpc", "system/traffic"},
     {}},
    {"system/lottery/page", {"system/lottery/protocol/sha256.h", "system/script"}, {}},
    {"system/lottery/accounts",
     {"system/lottery/protocol", "system/crypto", "system/env", "system/rpc", "system/probe"},
     {"boost", "openssl", "utf8proc.h"}},
    {"system/lottery/web",
     {"system/lottery/protocol", "system/lottery/page",
      "system/lottery/accounts", "system/lottery/rules/prize_check.h", "system/env", "system/rpc",
      "system/script", "system/probe", "system/crypto"},
     {"boost"}},
    {"system/lottery/simulated/client",
     {"system/lottery/protocol", "system/lottery/page", "system/env", "system/probe", "system/rpc",
      "system/script", "system/store", "system/traffic"},
     {"boost", "xxhash.h"}},
    {"system/lottery/simulated/player",
     {"system/lottery/protocol", "system/lottery/web/forms.h", "system/lottery/accounts/accounts.h",
      "system/lottery/accounts/one_time_code.h", "system/lottery/simulated/client/provider_page.h",
      "system/lottery/simulated/client/page.h", "system/lottery/page", "system/env", "system/probe",
      "system/rpc"},
     {}},
    {"system/lottery/deployment",
     {"system/lottery/protocol", "system/lottery/ledger", "system/lottery/edge",
      "system/lottery/app", "system/lottery/worker", "system/lottery/controller",
      "system/lottery/backoffice", "system/lottery/simulated/staff", "system/lottery/auditor",
      "system/lottery/bank", "system/bank", "system/lottery/payments", "system/lottery/beacon",
      "system/lottery/machines", "system/lottery/web/front.h", "system/env", "system/traffic",
      "system/store/backup_source.h"},
     {}},
    {"simnet", {kInvariant}, {"boost", "sqlite3.h", "xxhash.h"}},
    {"simnet/guests", {"simnet", kInvariant}, {"boost", "sqlite3.h", "elfutils"}},
    {"simnet/env", {"simnet", "system/env"}, {"boost", "sqlite3.h"}},
    {"faults", {"simnet", "system/input", kInvariant}, {"boost", "nlohmann"}},
    {"system/text", {"system/input"}, {"nlohmann"}},
    {"simnet/calls", {"simnet", "simnet/guests", "system/text", "system/input"}, {"boost", "nlohmann"}},
    {"simnet/containers",
     {"simnet/guests", "system/text", "system/input", "system/crypto"},
     {"openssl", "archive.h", "archive_entry.h"}},
    {"properties/rows",
     {"simnet", "simnet/calls", "faults", "system/text", "system/sqlite", kInvariant},
     {"openssl", "sqlite3.h"}},
    {"properties/rows/suggest", {"properties/rows", "simnet/calls", "system/text", kInvariant}, {}},
    {"properties/engine",
     {"system/input", "system/text", kInvariant, "simnet", "simnet/guests", "simnet/calls", "faults",
      "properties/rows"},
     {"nlohmann"}},
    {"properties/model", {"simnet"}, {}},
    {"properties/lottery/purchases",
     {"properties/model", "faults", "simnet", "simnet/env", "system/env", "system/probe",
      "system/rpc", "system/input/format.h", kEventSignature, "system/store",
      "system/lottery/protocol", "system/lottery/rules", "system/lottery/payments",
      "system/lottery/worker/bank_steps.h", "system/lottery/web/forms.h",
      "system/bank/transient_errors.h"},
     {"boost"}},
    {"traces", kPlatform, {"nlohmann", "openssl", "sqlite3.h", "zlib.h"}},
    {"traces/commands", kPlatform, {"CLI", "sqlite3.h"}},
    {"traces/trial", with(kPlatform, {"traces/commands"}), {"gtest"}},
    {"traces/trial/compiled", with(kPlatform, {"traces/commands", "traces/trial"}), {}},
    // A Compose file is no trial. It shares the engine, and what a scene sees of its run.
    {"traces/compose",
     with(kPlatform, {"traces/commands", "traces/trial", "simnet/containers", "properties/linearizability"}),
     {"openssl", "yaml.h"}},
    {"traces/lottery/witness",
     with(kPlatform, {"system/env", "system/raft", "system/rpc", "system/replica", "system/lottery/protocol",
           "system/lottery/deployment", "properties/lottery", "properties/lottery/evidence",
           "properties/lottery/reference", "properties/lottery/universe"}),
     {}},
    {"traces/cli",
     with(kPlatform, {"traces/commands", "traces/trial", "traces/compose", "properties/linearizability",
           "system/bank/command"}),
     {"CLI"}},
    {"traces/cli/main", {"traces/cli", "traces/lottery/commands/bundle.h"}, {"xxhash.h"}},
    {"properties/linearizability", {"system/input"}, {"nlohmann"}},
    // A second opinion: written from the rules, it knows the messages and nothing else of the
    // ledger.
    {"properties/lottery/reference",
     {"system/lottery/protocol", kCodec, kParse, "system/env/event.h", "system/env/lookup.h",
      "system/store/database.h", "system/input/format.h"},
     {"openssl", "xxhash.h"}},
    {"properties/lottery/evidence",
     {"properties/lottery/reference", "system/lottery/protocol", "system/env",
      "system/probe", "system/raft", "system/store", "system/rpc", "system/replica",
      "system/traffic/events.h", "system/input/format.h", "simnet", "faults"},
     {"boost", "nlohmann", "sqlite3.h", "xxhash.h"}},
    {"properties/lottery",
     {"properties/lottery/evidence", "properties/lottery/sales", "properties/lottery/draws", "properties/lottery/replication",
      "properties/lottery/traffic", "properties/lottery/pages", "properties/lottery/accounts", "properties/lottery/monitors",
      "properties/lottery/reference", "properties/linearizability", "system/lottery/protocol", "system/env",
      "system/probe", "system/store", "simnet", "faults"},
     {}},
    {"properties/lottery/sales", kOfProperties, {"nlohmann"}},
    {"properties/lottery/draws", kOfProperties, {"boost", "nlohmann"}},
    {"properties/lottery/replication", kOfProperties, {"boost", "nlohmann", "sqlite3.h", "xxhash.h"}},
    {"properties/lottery/traffic", kOfProperties, {}},
    {"properties/lottery/pages", kOfProperties, {}},
    {"properties/lottery/monitors",
     {"properties/lottery/evidence/property.h", "properties/lottery/evidence/reply_difference.h",
      "system/lottery/protocol", "system/lottery/ledger/tracepoints.h",
      "system/lottery/rules/tracepoints.h", "system/lottery/worker/tracepoints.h",
      "system/lottery/accounts/tracepoints.h", "system/lottery/payments/tracepoints.h",
      "system/lottery/web/tracepoints.h", "system/bank/tracepoints.h", "system/lottery/web/forms.h",
      "system/probe", "system/raft", "system/replica", "system/rpc", "system/store", "simnet"},
     {"xxhash.h"}},
    {"properties/lottery/accounts",
     {"properties/lottery/evidence/property.h", "system/lottery/protocol", kParse, kThreshold},
     {}},
    {"properties/lottery/universe",
     {"properties/lottery",
      "properties/lottery/evidence",
      "properties/lottery/draws/draw_record.h",
      "properties/lottery/replication/log_time.h",
      "properties/lottery/reference",
      "system/lottery/protocol",
      kCodec,
      kParse,
      "system/rpc/frame.h",
      "system/lottery/simulated/client",
      "system/lottery/simulated/player",
      "system/lottery/simulated/staff",
      "system/lottery/web",
      kLedgerClient,
      "system/lottery/beacon/beacon_chain.h",
      "system/lottery/controller/fleet.h",
      "system/lottery/machines/machines.h",
      "system/lottery/deployment",
      kBinary,
      "properties/lottery/monitors",
      "system/lottery/ledger/ledger_reads.h",
      "system/lottery/rules/ledger_state.h",  // completes the final books, as a replica would
      "system/rpc/http.h",
      "system/env",
      "system/probe",
      "system/raft",
      "system/store",
      "system/replica",
      "system/traffic/events.h",
      "simnet",
      "simnet/env",
      "faults", "system/input/format.h"},
     {"boost", "nlohmann"}},
    {"properties/lottery/generators",
     {"properties/lottery", "properties/lottery/evidence", "properties/lottery/universe", "system/lottery/protocol",
      "simnet", "faults"},
     {"rapidcheck", "rapidcheck.h"}},
};

const std::set<std::string_view> kExternals = {
    "boost",        "nlohmann", "openssl", "sqlite3.h", "xxhash.h", "rapidcheck",
    "rapidcheck.h", "CLI",      "gtest",   "duktape.h", "zlib.h",   "sodium.h",
    "utf8proc.h",   "elfutils", "yaml.h",  "archive.h", "archive_entry.h"};

const Module* find(std::string_view folder) {
  const auto it = std::ranges::find(kModules, folder, &Module::folder);
  return it == std::end(kModules) ? nullptr : it;
}

std::string first_word(const std::string& target) { return target.substr(0, target.find('/')); }

void check_include(const File& file, const Module& module, const Include& include,
                   Findings& findings) {
  const std::string at = file.path + ":" + std::to_string(include.line) + ": ";
  if (!include.quoted) {
    const std::string word = first_word(include.target);
    if (kExternals.contains(word) && !module.externals.contains(word)) {
      findings.push_back(at + std::string(module.folder) + " may not use <" + include.target + ">");
    }
    return;
  }
  const std::string& header = include.target;
  if (module.modules.contains(header)) {
    return;
  }
  const std::string target = module_of(header);
  if (target.empty()) {
    findings.push_back(at + "\"" + include.target +
                       "\" is no header of a library; include by the path from the root");
  } else if (target != module.folder && !module.modules.contains(target)) {
    findings.push_back(at + std::string(module.folder) + " may not use " + target + " (\"" +
                       include.target + "\")");
  }
}

}  // namespace

std::string module_of(std::string_view path) {
  const bool is_free = starts_with_folder(path, "traces/lottery") &&
                       !starts_with_folder(path, "traces/lottery/witness");
  if (is_free) {
    return "";
  }
  std::string_view best;
  for (const Module& module : kModules) {
    if (starts_with_folder(path, module.folder) && module.folder.size() > best.size()) {
      best = module.folder;
    }
  }
  return std::string(best);
}

Findings check_includes(const File& file) {
  Findings findings;
  const Module* module = find(module_of(file.path));
  if (!is_cpp(file.path)) {
    return findings;
  }
  for (const Include& include : includes_of(file)) {
    if (module != nullptr) {
      check_include(file, *module, include, findings);
    } else if (starts_with_folder(file.path, "traces/lottery") && include.target.starts_with("CLI/") &&
               !starts_with_folder(file.path, "traces/lottery/commands")) {
      findings.push_back(file.path + ":" + std::to_string(include.line) +
                         ": only traces/lottery/commands parses options");
    } else if (starts_with_folder(file.path, "traces/lottery") &&
               starts_with_folder(include.target, "traces/cli")) {
      findings.push_back(file.path + ":" + std::to_string(include.line) +
                         ": traces/cli chooses the system, so no system may include it");
    }
  }
  return findings;
}

std::vector<std::string> Library::folders() const {
  std::vector<std::string> all = {folder};
  for (const std::string& room : rooms) {
    all.push_back(folder + "/" + room);
  }
  return all;
}

std::vector<Library> libraries_of(std::string_view cmake) {
  static const std::regex call(R"(\n\s*drawproof_library\(\s*(\w+)\s+(\S+)([^)]*)\))");
  const std::string text = "\n" + std::string(cmake);
  std::vector<Library> libraries;
  for (std::sregex_iterator it(text.begin(), text.end(), call), end; it != end; ++it) {
    Library library{(*it)[1], (*it)[2], {}, {}};
    std::istringstream words((*it)[3]);
    std::set<std::string>* list = &library.deps;
    for (std::string word; words >> word;) {
      if (word == "DEPS" || word == "ROOMS") {
        list = word == "DEPS" ? &library.deps : &library.rooms;
      } else if (word == "INTO") {
        words >> word;  // an archive, which is no dependency
      } else if (word != "COLD") {
        list->insert(word);
      }
    }
    libraries.push_back(std::move(library));
  }
  return libraries;
}

Findings check_links(const std::vector<Library>& libraries) {
  Findings findings;
  std::map<std::string, std::vector<std::string>> folders_of_target;
  for (const Library& library : libraries) {
    folders_of_target[library.name] = library.folders();
  }
  for (const Library& library : libraries) {
    std::set<std::string_view> allowed;  // folders that the library or a room of it may use
    bool ruled = false;
    for (const std::string& folder : library.folders()) {
      if (const Module* module = find(module_of(folder + "/a.h"))) {
        ruled = true;
        allowed.insert(module->modules.begin(), module->modules.end());
      }
    }
    if (!ruled) {
      findings.push_back("target " + library.name + ": the table of edges has no row for " +
                         library.folder);
      continue;
    }
    for (const std::string& dep : library.deps) {
      const auto it = folders_of_target.find(dep);
      if (it != folders_of_target.end() && std::ranges::none_of(it->second, [&](const auto& used) {
            return allowed.contains(module_of(used + "/a.h")) || allowed.contains(used);
          })) {
        findings.push_back("target " + library.name + " may not link " + dep);
      }
    }
  }
  return findings;
}

}  // namespace tidy
