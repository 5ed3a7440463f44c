// What campaigns of a trial say from one job to the next. Each job has a new database.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "tests/support/directories.h"
#include "tests/support/folder.h"
#include "tests/traces/trial/captured.h"

namespace trial_test {
namespace {

// Its one defect has two messages.
class Till : public trial::Scene {
 public:
  Till(trial::Run& run, bool is_broken) : run_(run), is_broken_(is_broken) {
    run.add({.name = "till", .program = [](simnet::Host&) { return std::make_shared<int>(); }});
  }
  void act(const trial::Step& step) override {
    if (is_broken_) {
      run_.violated("the sum is right", "it is too " + step.what);
    }
  }

 private:
  trial::Run& run_;
  const bool is_broken_;
};

trial::Trial till(bool is_broken) {
  return {.name = "till",
          .begin = [is_broken](trial::Run& run) { return std::make_unique<Till>(run, is_broken); },
          .steps =
              [](simnet::Random& random) {
                return std::vector<trial::Step>{{1000, random.between(0, 1) == 0 ? "low" : "high"}};
              }};
}

class Statuses : public testing::Test {
 protected:
  int command(bool is_broken, std::vector<std::string> words) {
    return run_captured(till(is_broken), std::move(words), out_, err_);
  }
  faults::Json job(bool is_broken) {
    std::filesystem::remove(folder_.file("c.db"));
    const int code =
        command(is_broken, {"fuzz", "--runs", "16", "--seed-base", "1", "--json", "--db",
                            folder_.file("c.db"), "--findings", folder_.file("f"), "--summary",
                            folder_.file("s.md"), "--sarif", folder_.file("s.sarif")});
    EXPECT_EQ(code, is_broken ? 1 : 0) << err_;
    return faults::Json::parse(out_);
  }
  std::string page(bool is_broken) {
    const std::string file = folder_.file("r.html");
    EXPECT_EQ(command(is_broken, {"report", folder_.file("c.db"), "-o", file, "--force"}), 0);
    return text_in("r.html");
  }
  std::string text_in(const std::string& name) const {
    return input::read_text_file(folder_.file(name), input::kInputLimit_bytes);
  }

  const support::Folder folder_;
  std::string out_;
  std::string err_;
};

TEST_F(Statuses, OneDefectIsOneFinding) {
  const faults::Json findings = job(true).at("findings");
  ASSERT_EQ(findings.size(), 1U) << err_;
  EXPECT_EQ(findings[0].at("count"), 16);
  ASSERT_EQ(findings[0].at("merged").size(), 1U);
  EXPECT_TRUE(std::filesystem::exists(findings[0].at("merged")[0].at("trace").get<std::string>()));
  EXPECT_NE(page(true).find("Same cause: the sum is right in till"), std::string::npos);
}

TEST_F(Statuses, AFindingIsNewThenStillFailingThenFixedThenNewAgain) {
  EXPECT_EQ(job(true).at("findings").at(0).at("status"), "new");
  EXPECT_NE(err_.find("New            the sum is right in till: " +
                      folder_.file("f/till/the-sum-is-right-")),
            std::string::npos)
      << err_;
  EXPECT_NE(page(true).find("1 new, 0 still failing, 0 fixed"), std::string::npos);
  EXPECT_EQ(job(true).at("findings").at(0).at("status"), "still_failing");
  EXPECT_NE(page(true).find("0 new, 1 still failing, 0 fixed"), std::string::npos);
  for (int again = 0; again < 2; ++again) {
    EXPECT_EQ(job(false).at("fixed").at(0).at("name"), "the sum is right in till");
    EXPECT_NE(page(false).find("0 new, 0 still failing, 1 fixed"), std::string::npos);
  }
  for (const auto& file : std::filesystem::directory_iterator(folder_.file("f/till"))) {
    if (file.path().extension() == ".fixed") {
      std::ofstream(file.path()) << "an earlier build\n";
    }
  }
  EXPECT_TRUE(job(false).at("fixed").empty());
  EXPECT_EQ(job(true).at("findings").at(0).at("status"), "new");
  EXPECT_EQ(job(true).at("findings").at(0).at("status"), "still_failing");
  for (const std::string status : {"New", "Still failing", "Fixed"}) {
    EXPECT_NE(text_in("s.md").find("**" + status + "**: `the sum is right in till`, trace `"),
              std::string::npos);
  }
}

TEST_F(Statuses, ASummaryThatCannotBeWrittenIsRefused) {
  EXPECT_EQ(command(true, {"fuzz", "--db", folder_.file("c.db"), "--summary", folder_.path()}), 2);
  EXPECT_NE(err_.find("--summary: "), std::string::npos) << err_;
}

TEST_F(Statuses, SarifNamesTheSourceOfTheTrialAndDescribesItsRules) {
  // The compiler may name this file from the root of the checkout.
  const std::filesystem::path before = std::filesystem::current_path();
  std::filesystem::current_path(support::source_directory());
  job(true);
  std::filesystem::current_path(before);
  const faults::Json run = faults::Json::parse(text_in("s.sarif")).at("runs").at(0);
  const faults::Json place = run.at("results").at(0).at("locations").at(0).at("physicalLocation");
  const std::string uri = place.at("artifactLocation").at("uri");
  EXPECT_TRUE(uri.ends_with("statuses_test.cc")) << uri;
  EXPECT_GT(place.at("region").at("startLine"), 1);
  for (const faults::Json& rule : run.at("tool").at("driver").at("rules")) {
    EXPECT_NE(rule.at("shortDescription").at("text"), "");
    EXPECT_NE(rule.at("fullDescription").at("text"), "");
  }
}

}  // namespace
}  // namespace trial_test
