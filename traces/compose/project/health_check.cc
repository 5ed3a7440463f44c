#include "traces/compose/project/health_check.h"

#include "system/text/text.h"

namespace compose {

std::optional<HealthCheck> read_health(const Value& keys,
                                       const images::Defaults::Health& of_image) {
  keys.allow(
      {"test", "interval", "timeout", "disable", "retries", "start_period", "start_interval"});
  const Value test = keys["test"];
  Words command = test.is_list() || !test ? test.command() : Words{"CMD-SHELL", test.text()};
  command = command.empty() ? of_image.test : command;
  if (command.empty() || command.front() == "NONE" || keys["disable"].is_true()) {
    return std::nullopt;
  }
  if (command.size() < 2 || (command.front() != "CMD" && command.front() != "CMD-SHELL")) {
    (test ? test : keys)
        .fail("expected a text, or a list that begins with CMD or CMD-SHELL and has a command");
  }
  HealthCheck health{{command.begin() + 1, command.end()}};
  if (command.front() == "CMD-SHELL") {
    health.command = {"/bin/sh", "-c", fmt::format("{}", fmt::join(health.command, " "))};
  }
  const auto take = [&](const char* key, simnet::Duration otherwise, simnet::Duration& time) {
    const simnet::Duration given = keys[key] ? keys[key].duration() : simnet::Duration();
    if (given > simnet::Duration() || otherwise > simnet::Duration()) {
      time = given > simnet::Duration() ? given : otherwise;
    }
  };
  take("interval", of_image.interval, health.interval);
  take("start_interval", of_image.start_interval, health.interval);
  take("timeout", of_image.timeout, health.timeout);
  return health;
}

}  // namespace compose
