// S73 on paper: what the first page must say about stopped sales.
#include <gtest/gtest.h>

#include "properties/lottery/monitors/site_requests.h"
#include "simnet/world.h"
#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

// The violations of a first page with this text, which has read `sales`.
std::vector<std::string> complaints_about_first_page(const std::string& sales,
                                                     const std::string& text) {
  simnet::World world{1};
  const PaperWorld outside;
  const Reference reference;
  const Monitor::Context context{simnet::Time(), world.add_host({"edge", "here"}), outside,
                                 reference};
  const PropertyRow row{};
  SiteRequests monitor;
  monitor.set_row(row);
  const auto pass = [&](const auto& point) {
    monitor.on_tracepoint(context, probe::Tracepoint(&point));
  };
  rpc::HttpRequest request;
  request.method = "GET";
  request.target = "/";
  pass(lottery::VisitBegan{&world, request});
  const std::string open = R"({"state":"OPEN"})";
  for (const auto& [target, body] : {std::pair("/v1/draws/draw-1", open),
                                     {"/v1/sales", sales},
                                     {"/v1/draws/draw-2", "{}"},
                                     {"/v1/draws/draw-1", open}}) {
    request.target = target;
    pass(lottery::ApiAsked{&world, request});
    pass(lottery::ApiAnswered{&world, rpc::json_response(200, body)});
  }
  pass(lottery::VisitEnded{&world, rpc::json_response(200, text)});
  std::vector<std::string> complaints;
  for (const Violation& violation : monitor.violations()) {
    complaints.push_back(violation.what);
  }
  return complaints;
}

TEST(FirstPage, SaysByItsHeadingAndNotByANoticeThatSalesAreStopped) {
  const std::string stopped = R"({"are_stopped":true})";
  const std::string selling = R"({"are_stopped":false})";
  const std::string heading = "<h2>Sales are stopped</h2>";
  const std::string notice = "<p>Sales are stopped for the moment. Nothing was charged.</p>";
  const std::vector<std::string> none;
  const std::vector<std::string> wrong{
      "edge breaks the rule that the first page says whether sales are stopped"};
  EXPECT_EQ(complaints_about_first_page(selling, notice), none);
  EXPECT_EQ(complaints_about_first_page(stopped, heading), none);
  EXPECT_EQ(complaints_about_first_page(selling, heading), wrong);
  EXPECT_EQ(complaints_about_first_page(stopped, notice), wrong);
}

}  // namespace
}  // namespace properties
