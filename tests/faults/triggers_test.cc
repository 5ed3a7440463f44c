// Faults that name a message or a task.
#include <gtest/gtest.h>

#include <boost/asio/post.hpp>

#include "simnet/ppm.h"
#include "tests/faults/stage.h"

namespace faults {
namespace {

class Triggered : public Stage {
 protected:
  // Whether it arrives. It is sent `after_ms` from now.
  bool datagram(const char* from, const char* to, std::int64_t after_ms = 20) {
    world_.run_until(world_.now() + std::chrono::milliseconds(after_ms));
    simnet::Network& network = world_.network();
    const std::uint64_t before = network.statistics().delivered;
    network.send(network.link(host(from).id(), host(to).id()),
                 {.type = simnet::Packet::Type::datagram, .bytes = simnet::Payload::copy_of("x")});
    world_.run_until(world_.now() + std::chrono::milliseconds(200));
    return network.statistics().delivered > before;
  }
};

Fault at_message(Fault fault, std::int64_t number) {
  fault.at_message = number;
  return fault;
}

TEST_F(Triggered, OnlyTheNamedMessageIsLost) {
  Fault lost = at_message(between(Kind::degrade, 100, 1, {"a"}, {"b"}), 2);
  lost.loss_ppm = simnet::kMillion;
  start({lost});
  EXPECT_TRUE(datagram("a", "b")) << "it is sent before the count begins";
  EXPECT_TRUE(datagram("a", "b"));
  EXPECT_TRUE(datagram("b", "a"));
  EXPECT_TRUE(datagram("a", "c"));
  EXPECT_EQ(nemesis_->idle().size(), 1U);
  EXPECT_FALSE(datagram("a", "b"));
  EXPECT_TRUE(datagram("a", "b"));
  EXPECT_TRUE(nemesis_->idle().empty());
}

TEST_F(Triggered, APartitionLastsFromItsMessage) {
  start({at_message(between(Kind::partition, 0, 1000, {"a"}, {"b", "c"}), 1)});
  EXPECT_FALSE(datagram("a", "c", 5000));
  run_to(5999);
  EXPECT_TRUE(blocked("b", "a"));
  run_to(6001);
  EXPECT_FALSE(blocked("b", "a"));
}

TEST_F(Triggered, AHostCrashesBetweenTwoTasksOfOneInstant) {
  Fault crash = fault(Kind::crash, 10, 50, {"a"});
  crash.after_task = 2;
  start({crash});
  run_to(20);
  int done = 0;
  for (const char* name : {"b", "a", "a", "a"}) {
    boost::asio::post(host(name).executor(), [&] { ++done; });
  }
  run_to(69);
  EXPECT_EQ(done, 3);
  EXPECT_FALSE(host("a").up());
  run_to(71);
  EXPECT_TRUE(host("a").up());
}

TEST_F(Triggered, NothingStrikesAfterTheFaultsHaveEnded) {
  start({at_message(between(Kind::partition, 0, 1000, {"a"}, {"b"}), 1)});
  run_to(10);
  nemesis_->heal();
  EXPECT_TRUE(datagram("a", "b"));
}

TEST_F(Triggered, APowerLossCanKeepNothingThatWasNotSynced) {
  Fault loss = fault(Kind::power_loss, 10, 50, {"a"});
  loss.variant = kLosesUnsynced;
  start({loss, fault(Kind::power_loss, 10, 50, {"b"})});
  run_to(5);
  const std::vector<std::byte> old(2000, std::byte{1});
  const std::vector<std::byte> unsynced(3000, std::byte{2});
  for (const char* name : {"a", "b"}) {
    std::vector<simnet::DiskHandle> files(20);
    for (std::size_t i = 0; i < files.size(); ++i) {
      host(name).disk().open("file-" + std::to_string(i), {.create = true}, files[i]);
      files[i].write(0, old);
      files[i].sync();
    }
    for (simnet::DiskHandle& file : files) {
      file.write(0, unsynced);
    }
    host(name).disk().remove("file-0", false);
  }
  run_to(20);
  const auto unchanged = [&](const char* name) {
    return std::ranges::count_if(host(name).disk().files(), [&](const std::string& file) {
      return std::ranges::equal(host(name).disk().image(file)->live(), old);
    });
  };
  EXPECT_EQ(unchanged("a"), 20);
  EXPECT_LT(unchanged("b"), 15);
}

TEST(TriggersInPlans, AreReadAsWrittenAndOnlyWhereTheyFit) {
  const PlanNames names{{"a", "b"}};
  Fault crash = fault(Kind::crash, 10, 50, {"a"});
  crash.after_task = 7;
  const Plan plan{{at_message(between(Kind::reset, 5, 0, {"a"}, {"b"}), 3), crash}};
  Json json = to_json(plan);
  EXPECT_EQ(plan_from_json(json, "plan", names), plan);
  json["faults"][1]["at_message"] = 1;
  EXPECT_THROW(plan_from_json(json, "plan", names), InputError);
  json = to_json(plan);
  json["faults"][0]["at_message"] = 0;
  EXPECT_THROW(plan_from_json(json, "plan", names), InputError);
}

}  // namespace
}  // namespace faults
