// These are facts of fork(2), execve(2), wait(2) and process groups.
#include <spawn.h>
#include <sys/prctl.h>

#include "tests/simnet/facts/children.h"

namespace facts {
namespace {

void forking() {
  say("wait without a child", end_of(-1));
  static volatile int own = 1;
  const int file = file_with("offset", "abcdef");
  const pid_t parent = getpid();
  say("a child", end_of(child([&] {
        own = 2;
        take(file, 2);
        return getppid() == parent && getpid() != parent && gettid() == getpid() ? 7 : 1;
      })));
  say("the parent's memory", own);
  say("the offset is shared", take(file));
  const Ends pipe = pipe_ends();
  const pid_t writer = child([&] { return put(pipe.far, "hello"); });
  close(pipe.far);
  say("all that a child has written", drain(pipe.near));
  siginfo_t news{};
  must(waitid(P_PID, static_cast<id_t>(writer), &news, WEXITED | WNOWAIT));
  say_whether("waitid", news.si_pid == writer && news.si_code == CLD_EXITED && news.si_status == 5);
  say("kill of a zombie", kill(writer, 0));
  say("its end", end_of(writer));
  say("kill afterwards", kill(writer, 0));
}

void signals_of_children() {
  mask(SIG_BLOCK, SIGCHLD);
  const pid_t sleeper = sleeping_child();
  say("WNOHANG", end_of(sleeper, WNOHANG));
  for (const auto& [signal, options] :
       {std::pair(SIGSTOP, WUNTRACED), {SIGCONT, WCONTINUED}, {SIGSTOP, WUNTRACED}, {SIGKILL, 0}}) {
    must(kill(sleeper, signal));
    say("after a signal", end_of(sleeper, options));
    const siginfo_t news = await_signal(SIGCHLD);
    say("the code of SIGCHLD", news.si_pid == sleeper ? news.si_code : -1);
  }
  mask(SIG_UNBLOCK, SIGCHLD);
  const Ends pipe = pipe_ends();
  close(pipe.near);
  say("a writer without a reader", end_of(child([&] {
        std::signal(SIGPIPE, SIG_DFL);
        return put(pipe.far, "x");
      })));
  std::signal(SIGCHLD, SIG_IGN);
  say("wait while SIGCHLD is ignored", end_of(child([] { return 0; })));
  std::signal(SIGCHLD, SIG_DFL);
}

void signal_to_a_process_with_threads() {
  static std::atomic<pid_t> taker;
  handle(SIGUSR2, 0, [](int, siginfo_t*, void*) { taker = gettid(); });
  {
    const auto sender = soon([] { kill(getpid(), SIGUSR2); });
    eventually([] { return taker != 0; });
  }
  say_whether("the first thread takes what another sends", taker == getpid());
}

void groups_and_orphans() {
  const pid_t leader = sleeping_child();
  const pid_t member = sleeping_child();
  say("a group that does not exist", setpgid(member, leader));
  say("a new group", setpgid(leader, 0));
  say("joining it", setpgid(member, leader));
  say("kill of the group", kill(-leader, SIGTERM));
  say("one of it", end_of(-leader));
  say("the other", end_of(-leader));
  say("setsid, and again",
      end_of(child([] { return setsid() == getpid() && setsid() < 0 ? errno : 0; })));
  must(prctl(PR_SET_CHILD_SUBREAPER, 1));
  const Ends ready = pipe_ends();
  say("a parent that leaves", end_of(child([&] {
        child([&] { return prctl(PR_SET_PDEATHSIG, SIGUSR1) + put(ready.far, "x") + sleep(100); });
        return take(ready.near).size();
      })));
  say("its orphan", end_of(-1));
}

std::string output_of(const char* file, const char* argument = nullptr) {
  const Ends pipe = pipe_ends(O_CLOEXEC);
  const pid_t id = child([&] {
    dup2(pipe.far, STDOUT_FILENO);
    const char* const environment[] = {"WORD=given", "PATH=/usr/bin:/bin", nullptr};
    const char* const arguments[] = {"name", argument, nullptr};
    execve(file, const_cast<char**>(arguments), const_cast<char**>(environment));
    return put(STDOUT_FILENO, error_name(errno));
  });
  close(pipe.far);
  const std::string end = end_of(id);
  return take(pipe.near) + ", " + end;
}

std::string output_of_script(const std::string& text, mode_t mode = 0700) {
  close(file_with("script", text));
  must(chmod("script", mode));
  return output_of("./script", "first");
}

void executing() {
  say("no file", output_of("none"));
  say("a folder", output_of("/"));
  say("a script", output_of_script("#!/bin/sh\nprintf %s \"$0 $1 $WORD\"; exit 3"));
  say("an interpreter's argument", output_of_script("#! /usr/bin/printf  %s and \n"));
  say("not executable", output_of_script("#!/bin/sh\n", 0600));
  say("no interpreter", output_of_script("#!/bin/sh\r\n"));
  say("no #!", output_of_script("echo"));
  say("its own interpreter", output_of_script("#!./script\n"));
  say("a pipeline",
      output_of_script("#!/bin/sh\nyes 2>&- | head -n 70000 | sort | uniq -c | tr -d ' \\n'"));
  must(dup2(file_with("kept", "k"), 8));
  must(dup3(8, 9, O_CLOEXEC));
  say("descriptors", output_of_script("#!/bin/sh\nexec 2>&-; cat /dev/fd/8 /dev/fd/9"));
  pid_t spawned = 0;
  char* const none[] = {const_cast<char*>("name"), nullptr};
  say_error("posix_spawn of no file",
            posix_spawn(&spawned, "none", nullptr, nullptr, none, none + 1));
  say("system", WEXITSTATUS(std::system("exit 4")));
  say("execve by a second thread", end_of(child([] {
        std::thread([] { execl("/bin/sh", "sh", "-c", "exit 6", nullptr); }).join();
        return 1;
      })));
}

}  // namespace

void tell_processes() {
  forking();
  signals_of_children();
  signal_to_a_process_with_threads();
  groups_and_orphans();
  executing();
}

}  // namespace facts
