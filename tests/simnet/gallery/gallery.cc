// Runs published programs as guests while faults strike them, and prints a table.
#include <CLI/CLI.hpp>
#include <cstdio>
#include <fstream>
#include <nlohmann/json.hpp>
#include <optional>

#include "traces/trial/guest.h"
#include "traces/trial/program.h"
#include "traces/trial/sweep.h"

namespace {

using namespace std::chrono_literals;
using Json = nlohmann::json;

constexpr auto kFaults = 20s;    // they strike until then
constexpr auto kRepaired = 60s;  // and so long everything works afterwards

struct Row {
  std::string server;  // may be empty
  std::vector<std::string> server_arguments;
  std::string client;
  std::vector<std::string> client_arguments;
  std::string input;
  std::string expects;  // in what the client prints
  bool stays = false;   // whoever typed the input says no more, but stays
  std::string backend;  // what the server needs; may be empty
  std::vector<std::string> backend_arguments;
  std::string speaker;          // who prints what is expected
  std::string finds;            // a bug that the program has for real, too; empty: none is known
  std::int64_t patience_s = 5;  // after which the client is started again
  bool is_rare = false;         // few seeds show what it `finds`
};

struct Choice {
  std::string table;
  std::string programs;
  std::string site;
  std::string only;
  std::uint64_t seeds = 50;
  std::optional<std::uint64_t> show;  // only this seed, with everything that happens
};

std::string file_of(const Choice& choice, std::string program) {
  const auto end = program.find(program.find('*') == std::string::npos ? ".cpp" : "/*.cpp");
  program = program.substr(0, end);
  std::ranges::replace(program, '/', '.');
  return choice.programs + "/" + program + ".guest";
}

std::vector<Row> read_table(const Choice& choice) {
  std::vector<Row> rows;
  for (const Json& row : Json::parse(std::ifstream(choice.table))) {
    Row read{row.at("server"),
             row.at("server_arguments"),
             row.at("client"),
             row.at("client_arguments"),
             row.value("input", ""),
             row.at("expects"),
             row.value("stays", false),
             row.value("backend", ""),
             row.value("backend_arguments", std::vector<std::string>()),
             row.value("speaker", "client"),
             row.value("finds", ""),
             row.value("patience_s", 5),
             row.value("rare", false)};
    for (std::string& argument : read.server_arguments) {
      argument = argument == "{site}" ? choice.site : argument;
    }
    if ((read.server + " " + read.client).find(choice.only) != std::string::npos) {
      rows.push_back(std::move(read));
    }
  }
  return rows;
}

// A server, and a client that somebody starts again and again.
class Visits : public trial::Scene {
 public:
  Visits(const Choice& choice, const Row& row, trial::Run& run)
      : row_(row), run_(run), world_(run.world()) {
    if (!row.server.empty()) {
      add({.name = "server"}, {file_of(choice, row.server), row.server_arguments});
    }
    add({.name = "client", .client = !row.server.empty()},
        {file_of(choice, row.client), row.client_arguments, row.input, !row.stays});
    if (!row.backend.empty()) {
      add({.name = "backend", .spared = true},
          {file_of(choice, row.backend), row.backend_arguments});
    }
    const std::chrono::seconds patience(row.patience_s);
    for (auto at = patience; at < kFaults + kRepaired; at += patience) {
      world_.at(simnet::Time(at), [this] { start_client(); });
    }
    world_.at(simnet::Time(kFaults), [this] { served_ = 0; });
  }

  void end() override {
    if (served_ == 0) {
      run_.violated("it serves somebody after everything is repaired", "it serves nobody");
    }
  }

 private:
  void add(trial::Machine machine, guests::Program program) {
    program.on_output = [this](simnet::Host& host, std::string_view text) {
      if (host.name() == row_.speaker) {
        said_ += text;
        if (said_.find(row_.expects) != std::string::npos) {
          said_.clear();
          ++served_;
        }
      }
    };
    program.on_exit = [this](simnet::Host& host, int) {
      if (host.name() != "client") {  // somebody starts it again
        world_.at(world_.now() + 1s,
                  [this, &host] { host.stop_until(simnet::StopKind::exit, world_.now()); });
      }
    };
    machine.program = trial::guest(run_, std::move(program));
    run_.add(std::move(machine));
  }

  void start_client() {
    said_.clear();
    simnet::Host& client = *world_.find("client");
    if (client.up() && !client.paused()) {
      client.stop_until(simnet::StopKind::process, world_.now());
    }
  }

  const Row& row_;
  trial::Run& run_;
  simnet::World& world_;
  std::string said_;
  int served_ = 0;  // clients since everything was repaired
};

trial::Trial trial_of(const Choice& choice, const Row& row) {
  using faults::Kind;
  return {.name = "gallery",
          .begin = [&](trial::Run& run) { return std::make_unique<Visits>(choice, row, run); },
          .lasts = kFaults,
          .calm = kRepaired,
          .kinds = {{Kind::crash, Kind::power_loss, Kind::pause, Kind::partition, Kind::one_way,
                     Kind::degrade, Kind::clog, Kind::reset, Kind::half_open, Kind::refuse,
                     Kind::hang, Kind::slow_link, Kind::restart}}};
}

int try_all(const Choice& choice) {
  int bad = 0;
  for (const Row& row : read_table(choice)) {
    const trial::Swept swept =
        trial::sweep(trial_of(choice, row), {.last = choice.seeds, .repeat_percent = 100});
    const bool as_known =
        swept.findings.empty()
            ? row.finds.empty() || row.is_rare
            : !row.finds.empty() && std::ranges::all_of(swept.findings, [&](const auto& finding) {
                return finding.message.starts_with(row.finds);
              });
    std::printf("%-62s %-62s %s\n", row.server.c_str(), row.client.c_str(),
                !as_known                ? ""
                : swept.findings.empty() ? "holds"
                                         : "fails, by a bug of its own");
    for (const trial::Finding& finding : swept.findings) {
      std::printf("    %llu seeds, first %llu: %s\n",
                  static_cast<unsigned long long>(finding.seeds),
                  static_cast<unsigned long long>(finding.first), finding.message.c_str());
    }
    std::fflush(stdout);
    bad += as_known ? 0 : 1;
  }
  return bad;
}

}  // namespace

int main(int count, char** arguments) {
  CLI::App program("Runs published programs of Asio and Beast in the simulation");
  Choice choice;
  program.add_option("table", choice.table, "gallery.json")->required();
  program.add_option("programs", choice.programs, "The folder with the guests")->required();
  program.add_option("site", choice.site, "The folder that web servers show")->required();
  program.add_option("--only", choice.only, "Only rows with this text in a program's name");
  program.add_option("--seeds", choice.seeds, "How many, from 1");
  program.add_option("--seed", choice.show, "Show what happens in this one");
  CLI11_PARSE(program, count, arguments);
  if (!choice.show) {
    return try_all(choice) == 0 ? 0 : 1;
  }
  for (const Row& row : read_table(choice)) {
    trial::show(trial_of(choice, row), {.seed = *choice.show});
  }
}
