#include "traces/compose/init/scripts.h"

#include <algorithm>
#include <cctype>
#include <tuple>

#include "simnet/calls/bytes.h"
#include "traces/compose/init/repository.h"

namespace compose {
namespace {

// A load test is cut down to this, because each of hundreds of runs plays all of it.
constexpr const char* kUsers = "4";
constexpr const char* kLocustRunsFor = "10s";

struct Source {
  std::string file;
  std::string text;
  std::string address;

  bool has(std::string_view part) const { return text.find(part) != std::string::npos; }
  bool names_localhost() const {
    return has("localhost") || has("127.0.0.1") || has("host.docker.internal");
  }
  // A name such as "-x.js" must not be taken for an option.
  std::string argument() const { return "./" + file; }
};

std::ptrdiff_t count_in(const std::string& text, std::initializer_list<const char*> words) {
  const std::string lower = calls::lower_case(text);
  return std::ranges::count_if(
      words, [&](const char* word) { return lower.find(word) != std::string::npos; });
}

// The variables that seem to hold the address of the shop, among those that follow `before`. A
// script with an address on localhost keeps it, because that may have a path too.
Values address_variables(const Source& source, std::string_view before) {
  const auto is_in_name = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  const std::string& text = source.text;
  Values variables;
  for (std::size_t at = text.find(before); at != std::string::npos && !source.names_localhost();
       at = text.find(before, at + 1)) {
    const auto begin = text.begin() + static_cast<std::ptrdiff_t>(at + before.size());
    const std::string name(begin, std::find_if_not(begin, text.end(), is_in_name));
    if (count_in(name, {"url", "endpoint", "origin"}) > 0 &&
        count_in(name, {"database", "db_", "redis", "stripe"}) == 0) {
      variables[name] = source.address;
    }
  }
  return variables;
}

// Whether the text has `key`, and behind it a number of two digits or more.
bool has_large_number_after(std::string_view text, std::string_view key) {
  for (std::size_t at = text.find(key); at != std::string::npos; at = text.find(key, at + 1)) {
    std::string_view rest = text.substr(at + key.size());
    rest.remove_prefix(std::min(rest.find_first_not_of("\"': \t"), rest.size()));
    if (rest.size() > 1 && rest.find_first_not_of("0123456789") > 1) {
      return true;
    }
  }
  return false;
}

// The other executors run for a given time.
bool has_few_iterations(const Source& source) {
  return source.has("-iterations") && !has_large_number_after(source.text, "vus") &&
         !has_large_number_after(source.text, "iterations");
}

// In `import x from 'https://...'`.
Words remote_imports_in(const std::string& text) {
  Words urls;
  for (const char* const before : {"from 'http", "from \"http", "import 'http", "import \"http"}) {
    for (std::size_t at = text.find(before); at != std::string::npos;
         at = text.find(before, at + 1)) {
      const std::size_t begin = text.find("http", at);
      urls.push_back(text.substr(begin, text.find_first_of("'\"\n", begin) - begin));
    }
  }
  return urls;
}

std::optional<Script> as_k6(const Source& source) {
  const bool has_default = source.has("export default");
  if (!source.has("k6/http") || (!has_default && !source.has("scenarios"))) {
    return std::nullopt;
  }
  Script script{.tool = "k6",
                .file = source.file,
                .command = {"k6", "run", "--quiet", "--no-usage-report", "--no-thresholds"},
                .image = "grafana/k6",
                .environment = address_variables(source, "__ENV."),
                .plays_several_users = true};
  if (!source.has("scenarios") || !has_few_iterations(source)) {
    // These options replace all scenarios with one that runs the default function.
    script.keeps_its_load = !has_default || source.has("exec:");
    if (!script.keeps_its_load) {
      script.command.insert(script.command.end(), {"--vus", kUsers, "--iterations", kUsers});
    }
  }
  script.command.push_back(source.argument());
  script.remote_imports = remote_imports_in(source.text);
  return script;
}

std::optional<Script> as_locust(const Source& source) {
  if (!source.has("locust") || !source.has("HttpUser")) {
    return std::nullopt;
  }
  Script script{.tool = "Locust",
                .file = source.file,
                .command = {"locust", "--headless", "--only-summary", "--users", kUsers,
                            "--spawn-rate", kUsers, "--run-time", kLocustRunsFor, "--stop-timeout",
                            "120", "--exit-code-on-error", "0", "--locustfile", source.argument()},
                .image = "locustio/locust",
                .plays_several_users = true};
  if (!source.names_localhost()) {
    script.command.insert(script.command.end(), {"--host", source.address});
  }
  return script;
}

std::optional<Script> as_postman(const Source& source) {
  if (!source.has("postman.com/json/collection") && !source.has("postman.com/collection/json")) {
    return std::nullopt;
  }
  Script script{.tool = "Postman",
                .file = source.file,
                .command = {"newman", "run", source.argument(), "--suppress-exit-code"},
                .image = "postman/newman"};
  for (const auto& [name, address] : address_variables(source, "\"{{")) {
    script.command.insert(script.command.end(), {"--env-var", name + "=" + address});
  }
  return script;
}

// Most scripts that call curl install something. One that calls Docker cannot run in the
// simulation.
std::optional<Script> as_shell(const Source& source) {
  Values variables = address_variables(source, "$");
  variables.merge(address_variables(source, "${"));
  const bool is_test = count_in(source.file, {"test", "smoke", "e2e", "load", "demo", "buy",
                                              "order", "checkout"}) > 0;
  if (!is_test || !source.has("curl ") || source.has("docker ") || source.has("docker-compose") ||
      (variables.empty() && !source.names_localhost())) {
    return std::nullopt;
  }
  return Script{
      .tool = "shell",
      .file = source.file,
      .command = {source.text.starts_with("#!/bin/sh") ? "sh" : "bash", source.argument()},
      .environment = std::move(variables)};
}

}  // namespace

std::vector<Script> find_scripts(const std::filesystem::path& folder, const std::string& address) {
  constexpr std::size_t kRead_bytes = std::size_t{1} << 20;  // of each file
  // By extension, with the place of the tool among the others.
  static const std::map<std::string, std::pair<int, std::optional<Script> (*)(const Source&)>>
      kReaders{{".js", {0, as_k6}},     {".mjs", {0, as_k6}},       {".ts", {0, as_k6}},
               {".py", {1, as_locust}}, {".json", {2, as_postman}}, {".sh", {3, as_shell}}};
  std::multimap<std::tuple<bool, int, std::ptrdiff_t>, Script> ranked;
  for (const std::filesystem::path& file : own_files_in(folder)) {
    const auto reader = kReaders.find(file.extension());
    if (reader == kReaders.end()) {
      continue;
    }
    const Source source{
        .file = file, .text = beginning_of(folder / file, kRead_bytes), .address = address};
    if (std::optional<Script> script = reader->second.second(source)) {
      script->calls_localhost = source.names_localhost();
      const std::ptrdiff_t trade =
          count_in(source.file + source.text, {"checkout", "order", "cart", "pay", "buy", "book"});
      const bool writes = count_in(source.text, {"post", " -d ", "--data", "--json"}) > 0;
      ranked.emplace(std::tuple(!writes, reader->second.first, -trade), std::move(*script));
    }
  }
  std::vector<Script> scripts;
  scripts.reserve(ranked.size());
  for (auto& [rank, script] : ranked) {
    scripts.push_back(std::move(script));
  }
  return scripts;
}

}  // namespace compose
