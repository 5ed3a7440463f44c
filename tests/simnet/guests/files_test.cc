// Guests and the disks of their hosts.
#include <gtest/gtest.h>

#include <set>
#include <sstream>

#include "simnet/guests/program.h"
#include "simnet/world.h"
#include "tests/support/directories.h"

namespace guests {
namespace {

using namespace std::chrono_literals;

std::string guest_file(const std::string& name) {
  return support::build_directory() + "/" + name + ".guest";
}

class GuestFiles : public testing::Test {
 protected:
  simnet::Host& add(simnet::World& world, const std::string& program,
                    const std::vector<std::string>& arguments) {
    simnet::Host& host = world.add_host({"host", "here"});
    host.set_program(
        run({.file = guest_file(program),
             .arguments = arguments,
             .on_output = [this](simnet::Host&, std::string_view text) { said_ += text; }}));
    host.boot();
    return host;
  }
  std::vector<std::string> lines() const {
    std::vector<std::string> lines;
    std::istringstream stream(said_);
    for (std::string line; std::getline(stream, line);) {
      lines.push_back(line);
    }
    return lines;
  }

  std::string said_;
};

TEST_F(GuestFiles, AreThoseOfTheHostsDisk) {
  simnet::World world(1);
  simnet::Host& host = add(world, "files", {});
  world.run_until(simnet::Time(1s));
  EXPECT_EQ(said_,
            "one two three 14\n"
            "2 3 4\n"
            "data/a.txt data/old/ data/old/c.txt 0\n"
            "33TWO14007\n"
            "40\n");
  EXPECT_TRUE(host.disk().files().empty());
  for (const simnet::Abort& abort : world.aborts()) {
    ADD_FAILURE() << abort.what;
  }
}

// What a counter says after each of some power losses.
std::set<int> steps(const std::vector<std::string>& lines) {
  std::set<int> steps;
  for (std::size_t i = 1; i < lines.size(); ++i) {
    steps.insert(std::stoi(lines[i]) - std::stoi(lines[i - 1]));
  }
  return steps;
}

TEST_F(GuestFiles, KeepAfterAPowerLossWhatWasSynced) {
  for (const char* kind : {"careful", "careless"}) {
    std::set<int> seen;
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      said_.clear();
      simnet::World world(seed);
      simnet::Host& host = add(world, "counter", {kind});
      for (int i = 1; i < 8; ++i) {
        world.at(simnet::Time(i * 2s),
                 [&] { host.stop_until(simnet::StopKind::power, world.now() + 1s); });
      }
      world.run_until(simnet::Time(20s));
      ASSERT_EQ(lines().size(), 8u);
      seen.merge(steps(lines()));
    }
    if (std::string(kind) == "careful") {
      EXPECT_EQ(seen, std::set<int>{1});
    } else {
      EXPECT_GT(seen.size(), 1u) << "a power loss never took what was not synced";
    }
  }
}

struct Setting {
  const char* journal;
  const char* synchronous;
  bool keeps;  // what it has committed, when the power goes right afterwards
};

// SQLite says of synchronous = full that it may lose the last transaction with a rollback journal,
// because it does not sync the directory after it has removed the journal; extra does.
class GuestDatabase : public GuestFiles, public testing::WithParamInterface<Setting> {
 protected:
  // How many rows were lost of those that were said to be there.
  int lost(std::uint64_t seed) {
    said_.clear();
    simnet::World world(seed);
    simnet::Host& host = add(world, "rows", {GetParam().journal, GetParam().synchronous});
    for (std::uint64_t i = 1; i <= 6; ++i) {
      world.at(simnet::Time(i * 2s), [&, i] {
        if (i % 3 == 0) {
          host.stop_until(simnet::StopKind::process, world.now() + 500ms);
        } else {
          host.disk().cut_power_after(1 + (seed * 7 + i * 13) % 40);
        }
      });
    }
    world.run_until(simnet::Time(16s));
    cuts_ += host.disk().stats().power_cuts;
    int last = 0;
    int lost = 0;
    for (const std::string& line : lines()) {
      const int number = std::atoi(line.substr(line.find(' ') + 1).c_str());
      if (line.starts_with("has")) {
        lost += std::max(0, last - number);
      } else if (line.starts_with("added")) {
        last = number;
      } else {
        EXPECT_NE(line.find("disk I/O error"), std::string::npos) << line;
      }
    }
    EXPECT_GT(last, 50);
    return lost;
  }

  std::uint64_t cuts_ = 0;
};
INSTANTIATE_TEST_SUITE_P(Settings, GuestDatabase,
                         testing::Values(Setting{"delete", "full", false},
                                         Setting{"delete", "extra", true},
                                         Setting{"wal", "full", true}));

TEST_P(GuestDatabase, KeepsWhatItPromises) {
  int all = 0;
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    all += lost(seed);
  }
  EXPECT_EQ(all == 0, GetParam().keeps) << all << " rows are lost";
  EXPECT_GT(cuts_, 50u);
}

}  // namespace
}  // namespace guests
