// The same suite as for the simulated Env, on sockets, files and clocks of this machine. Its times
// are generous, because a busy machine may be late.
#include "system/real/real_env.h"

#include <cstdlib>
#include <filesystem>

#include "tests/support/directories.h"
#include "tests/support/folder.h"
#include "tests/system/env/contract.h"
#include "tests/system/serve/free_address.h"

namespace contract {
namespace {

// How the two hosts find each other: as services of one process.
struct Together {
  void join(real::RealEnv&, asio::io_context&) {}
  void leave() {}
  real::Network& network_of(const std::string&) { return network; }

  real::Network network;
};

// As different processes: each behind a gate of its own, with certificates of one authority.
struct Apart {
  Apart() {
    folder.write("deployment.json", R"({"name": "left"}
{"name": "right"})");
    const std::string command = "'" + support::source_directory() +
                                "/system/serve/cluster/certificates' '" + folder.path() + "'";
    EXPECT_EQ(std::system((command + " >/dev/null").c_str()), 0);
  }

  // Closes the gates, which use the loops of the machines.
  void leave() {
    left.reset();
    right.reset();
  }
  real::Network& network_of(const std::string& host) { return host == "left" ? *left : *right; }

  void join(real::RealEnv& env, asio::io_context& io) {
    const std::string host(env.host_name());
    const std::string keys = folder.file("keys/");
    const real::TlsContext tls =
        real::server_tls({keys + host + ".pem", keys + host + ".key", keys + "authority.pem"});
    const real::Address address = serve::free_address();
    network_of(host).identify(host, tls);
    EXPECT_FALSE(network_of(host).open_gate(io.get_executor(), host, address, tls));
    network_of(host == "left" ? "right" : "left")
        .add_remote_host(host, {address.address().to_string(), address.port()});
  }

  support::Folder folder;
  std::unique_ptr<real::Network> left = std::make_unique<real::Network>();
  std::unique_ptr<real::Network> right = std::make_unique<real::Network>();
};

// Two hosts in this process. Each has an io_context of its own, which ends when its service fails:
// that is what a process is here.
template <class Neighbourhood>
class RealMachines {
 public:
  RealMachines() : left_("left", *this), right_("right", *this) {
    neighbourhood_.join(left_.env, *left_.io);
    neighbourhood_.join(right_.env, *right_.io);
  }
  ~RealMachines() { stop(); }
  RealMachines(const RealMachines&) = delete;
  RealMachines& operator=(const RealMachines&) = delete;

  env::Env& left() { return left_.env; }
  env::Env& right() { return right_.env; }
  void set(const std::string& name, std::int64_t value) { left_.env.set(name, value); }
  int restarts_of_left() const { return left_.ended; }
  const std::vector<std::string>& events() const { return events_; }

  void run(env::Duration duration) {
    const auto until = std::chrono::steady_clock::now() + std::min(duration, kLongest);
    do {
      left_.turn();
      right_.turn();
    } while (std::chrono::steady_clock::now() < until);
  }

 private:
  static constexpr env::Duration kLongest = 500ms;

  struct Machine {
    Machine(const std::string& name, RealMachines& all)
        : env(*io, all.neighbourhood_.network_of(name),
              {name, all.folder_.path(),
               [&all](std::string_view, const env::EventRef& event) {
                 all.events_.push_back(event.encode());
               },
               [this](std::string_view) {
                 ++ended;
                 io->stop();
               }}) {}

    void turn() {
      if (ended == 0) {
        io->restart();
        io->run_for(1ms);
      }
    }

    std::unique_ptr<asio::io_context> io = std::make_unique<asio::io_context>();
    int ended = 0;
    real::RealEnv env;
  };

  // The coroutines end before what they point to in the test.
  void stop() {
    neighbourhood_.leave();
    left_.io.reset();
    right_.io.reset();
  }

  support::Folder folder_;
  Neighbourhood neighbourhood_;
  std::vector<std::string> events_;
  Machine left_;
  Machine right_;
};

}  // namespace

INSTANTIATE_TYPED_TEST_SUITE_P(Real, EnvContract, RealMachines<Together>);
INSTANTIATE_TYPED_TEST_SUITE_P(RealByTls, EnvContract, RealMachines<Apart>);

// Whoever has no certificate of the lottery's authority learns nothing, and nor does a server that
// pretends to be another one.
TEST(Gate, LetsInOnlyWhoBelongs) {
  asio::io_context io;
  Apart apart;
  Apart strangers;
  real::RealEnv left(io, *apart.left, {"left", apart.folder.path(), {}, {}});
  real::RealEnv right(io, *apart.right, {"right", apart.folder.path(), {}, {}});
  apart.join(left, io);
  apart.join(right, io);
  const std::string keys = strangers.folder.file("keys/");
  apart.right->identify(
      "right", real::server_tls({keys + "right.pem", keys + "right.key", keys + "authority.pem"}));
  const auto listener = left.listen(80);
  bool refused = false;
  env::spawn(right, [](env::Env* from, bool* told) -> env::awaitable<void> {
    env::Endpoint to{"left", 80};
    const env::Result<env::Stream> stream = co_await from->connect(std::move(to), 5s);
    *told = !stream;
  }(&right, &refused));
  io.run_for(2s);
  EXPECT_TRUE(refused);
}

}  // namespace contract
