// A machine with one server of the lottery, and the init system that starts it.
#pragma once

#include "tests/e2e/release/installation.h"
#include "traces/trial/run.h"

namespace release {

inline constexpr std::uint16_t kWebsite = 8080;  // on the loopback of an edge
inline constexpr std::uint16_t kProxy = 80;      // leads there
inline constexpr const char* kData = "/lottery/data/";

// One that runs once, without an environment.
guests::Program command(const std::string& drawproof, std::vector<std::string> words, Files files);

class Server {
 public:
  Server(trial::Run& run, const Releases& releases, const Installation& installation,
         const std::string& name);
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  simnet::Host& host() const { return *host_; }
  // When it last ended with an error, and what it has printed last.
  simnet::Time last_failure() const { return last_failure_; }
  const std::string& last_line() const { return last_line_; }
  // Both as docs/lottery/upgrade.md tells operators to do it.
  void upgrade();
  void go_back();

 private:
  enum class Runs : std::uint8_t { earlier, later };

  void change_to(Runs runs);
  void ended(Runs which, int code);
  bool starts_again(int code);

  trial::Run& run_;
  Runs runs_;  // from its next start on
  std::map<Runs, simnet::Host::Program> programs_;
  simnet::Host* host_ = nullptr;
  std::vector<simnet::Time> ends_;
  std::string last_line_;
  simnet::Time last_failure_;
  int left_open_ = 0;  // descriptors of the process that ends
};

}  // namespace release
