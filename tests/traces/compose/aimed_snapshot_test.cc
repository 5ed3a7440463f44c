// Aimed runs that go on from a snapshot before their first fault.
#include <sys/inotify.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {
namespace {

// It answers a POST with the number of times that it has had this path.
constexpr const char* kCountingServer = R"(import socket
seen = []
listener = socket.create_server(("", 80))
while True:
    with listener.accept()[0] as peer:
        try:
            seen.append(peer.recv(999).split(b" HTTP")[0])
            count = seen.count(seen[-1]) if seen[-1].startswith(b"POST") else 1
            peer.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n%d" % min(count, 9))
        except OSError: pass
)";

// It reads /app/marker once, and then makes 40 calls.
constexpr const char* kPatientClient = R"(import os, socket, time
def ask(request):
    for attempt in range(30):
        try:
            with socket.create_connection((b"shop", 80), 5) as peer:
                peer.sendall(request + b" HTTP/1.1\r\nContent-Length: 0\r\n\r\n")
                if answer := peer.recv(999): return answer[-1:]
        except OSError: time.sleep(1)
time.sleep(1.2)
open("/app/marker").read()
for page in range(40): ask(b"GET /news"); time.sleep(os.urandom(1)[0] / 9000)
)";

class AimedSnapshots : public ComposeCommand {
 protected:
  // `ending`: what the client does after its first calls.
  void add_project(const std::string& ending) {
    top_ = "x-drawproof: {faults: [reset, crash, pause]}\n";
    folder_.write("marker", "text");
    folder_.write("server.py", kCountingServer);
    folder_.write("client.py", kPatientClient + ending);
    add("shop", "exec /usr/bin/python3 -S /app/server.py", "restart: always");
    add("client", "exec /usr/bin/python3 -S /app/client.py",
        "depends_on: [shop], x-drawproof: {role: client}");
  }
  void add_correct_project() { add_project("for step in b'a', b'b': ask(b'POST /step' + step)"); }

  static std::vector<std::string> search(const std::vector<std::string>& more) {
    std::vector<std::string> words{"test", "compose.yaml", "--seeds", "1..1", "--aim", "20"};
    words.insert(words.end(), more.begin(), more.end());
    return words;
  }

  // How often the real file is opened meanwhile. Only a run that begins before that does so.
  int count_opens_of_marker(const std::function<void()>& work) const {
    const int events = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
    EXPECT_GE(inotify_add_watch(events, folder_.file("marker").c_str(), IN_OPEN | IN_CLOSE), 0);
    work();
    int opens = 0;
    for (inotify_event event{}; ::read(events, &event, sizeof event) > 0;) {
      opens += (event.mask & IN_OPEN) != 0 ? 1 : 0;
    }
    close(events);
    return opens;
  }
};

TEST_F(AimedSnapshots, SpareTheFirstCallsAndChangeNoReport) {
  add_correct_project();
  std::string report;
  const auto run = [&] { report = expect(search({"--json", "--jobs", "1"}), 0).out; };
  const int with_snapshots = count_opens_of_marker(run);
  const std::string first = report;
  const Variable none("DRAWPROOF_SNAPSHOT_MB", "0");
  EXPECT_LE(with_snapshots + 5, count_opens_of_marker(run));
  EXPECT_EQ(report, first);
}

TEST_F(AimedSnapshots, EachRunHasItsDigestFromSecond0) {
  add_correct_project();
  expect(search({"--repeat-check", "--jobs", "2"}), 0, {"in 20 runs"});
}

// Both faults come after the client's first 40 calls.
TEST_F(AimedSnapshots, TheTraceOfALateFailureReplays) {
  add_project("if ask(b'POST /a') == b'2' and ask(b'POST /b') == b'2': raise SystemExit('twice')");
  expect({"test", "compose.yaml", "--seeds", "1..1", "--aim", "99"}, 1, {"2 faults are enough"});
  const std::string findings =
      std::filesystem::directory_iterator(folder_.file("findings"))->path();
  for (const char* const trace : {"-seed-1.json", "-seed-1.small.json"}) {
    expect({"replay", support::trace_in(findings, trace), "--verify"}, 1, {"twice"});
  }
}

TEST_F(AimedSnapshots, NoneOutlivesACommandThatIsKilled) {
  add_correct_project();
  expect_calm(0, {});
  ASSERT_EQ(prctl(PR_SET_CHILD_SUBREAPER, 1), 0);
  const Ended killed = cli_test::run_program(
      cli_test::drawproof(), {"fuzz", "compose.yaml", "--search", "aimed", "--jobs", "2"}, SIGKILL,
      std::chrono::milliseconds(2000), {folder_.path(), ""});
  EXPECT_EQ(killed.signal, SIGKILL);
  while (wait(nullptr) > 0) {  // a survivor makes the test time out
  }
  prctl(PR_SET_CHILD_SUBREAPER, 0);
}

}  // namespace
}  // namespace compose_command_test
