#include "traces/compose/project/container.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "system/input/options.h"
#include "traces/compose/project/first_process.h"
#include "traces/text.h"

namespace compose {
namespace {

Words split_at(char separator, const std::string& text) {
  Words parts;
  std::istringstream in(text);
  for (std::string part; std::getline(in, part, separator);) {
    parts.push_back(part);
  }
  return parts;
}

// With the lines that were added, or else of the first root that has it.
std::string table_of(const guests::Program& program, const std::string& path) {
  if (program.files.contains(path)) {
    return program.files.at(path);
  }
  for (const std::string& root : program.roots) {
    if (std::ifstream file(root + path); file) {
      return {std::istreambuf_iterator(file), {}};
    }
  }
  return {};
}

// The fields of the line of /etc/passwd or /etc/group with this name or id. An unknown name gets a
// line, because unpacked packages have not added their users.
Words account_of(const std::string& name, const std::string& path, guests::Program& program) {
  const std::string table = table_of(program, path);
  for (const std::string& line : split_at('\n', table)) {
    if (Words fields = split_at(':', line);
        fields.size() > 2 && (fields[0] == name || fields[2] == name)) {
      fields.resize(7);
      return fields;
    }
  }
  if (std::uint64_t id = 0; input::parse_number(name, id) || name == "root") {
    return {name, "x", std::to_string(id), "0", "", "/", ""};
  }
  int id = 60'999;
  while (table.find(fmt::format(":x:{}:", id)) != std::string::npos) {
    --id;
  }
  program.files[path] =
      table + fmt::format(fmt::runtime(path == "/etc/group" ? "{0}:x:{1}:\n"
                                                            : "{0}:x:{1}:{1}::/:/bin/sh\n"),
                          name, id);
  return {name, "x", std::to_string(id), std::to_string(id), "", "/", ""};
}

unsigned id_in(const Value& given, const std::string& text) {
  std::uint64_t number = 0;
  if (!input::parse_number(text, number) || number >= UINT32_MAX) {
    given.expected("ids below 4294967295");
  }
  return static_cast<unsigned>(number);
}

// As in Docker: its own group, and those that list it as a member unless `user` names a group.
void add_groups_of(const Value& user, const std::string& member, guests::Program& program) {
  program.other_groups = {program.group};
  for (const std::string& line : split_at('\n', table_of(program, "/etc/group"))) {
    if (const Words fields = split_at(':', line);
        fields.size() > 3 && std::ranges::count(split_at(',', fields[3]), member) != 0) {
      program.other_groups.push_back(id_in(user, fields[2]));
    }
  }
}

void read_added_groups(const Value& groups, guests::Program& program) {
  for (const Value& group : groups.items()) {
    const std::string name = group.text();
    if (name.empty() || name.find_first_of(":\n") != std::string::npos) {
      group.expected("the name or the id of a group");
    }
    program.other_groups.push_back(id_in(group, account_of(name, "/etc/group", program)[2]));
  }
  std::ranges::sort(program.other_groups);
  const auto repeated = std::ranges::unique(program.other_groups);
  program.other_groups.erase(repeated.begin(), repeated.end());
}

// Returns the home folder.
std::string read_user(const Value& user, guests::Program& program) {
  const Words names = split_at(':', user.text_or("root"));
  const auto id = [&](const std::string& text) { return id_in(user, text); };
  if (names.empty() || names.size() > 2 || std::ranges::any_of(names, [](const std::string& name) {
        return name.empty() || name.find('\n') != name.npos;
      })) {
    user.expected("USER or USER:GROUP");
  }
  const Words account = account_of(names[0], "/etc/passwd", program);
  program.user = id(account[2]);
  program.group =
      id(names.size() == 1 ? account[3] : account_of(names[1], "/etc/group", program)[2]);
  add_groups_of(user, names.size() == 1 ? account[0] : "", program);
  return account[5];
}

void read_env_files(const Value& files, Values& environment) {
  for (const Value& item : files.items()) {
    if (item.is_map()) {
      item.allow({"path", "required"});
    }
    const std::string written = (item.is_map() ? item["path"] : item).text();
    const auto beside = std::filesystem::path(item.reading.project.file).parent_path() / written;
    if (item["required"] && !item["required"].is_true() && !std::filesystem::exists(beside)) {
      continue;
    }
    const std::string path = item.reading.project.files.emplace_back(item.real_path(written));
    for (auto& [name, value] : item.reading.variables.read_env_file(path)) {
      environment[name] = std::move(value);
    }
  }
}

// A name without a value takes that of the outside.
void read_environment(const Value& given, Values& environment) {
  if (given && !given.is_list() && !given.is_map()) {
    given.expected("a map, or a list of NAME=VALUE");
  }
  for (const Value& item : given.is_list() ? given.items() : given.members()) {
    const std::string entry = given.is_list() ? item.text()
                              : item          ? item.key + "=" + item.text()
                                              : item.key;
    const std::string name = entry.substr(0, entry.find('='));
    if (name.empty()) {
      item.expected("NAME=VALUE");
    }
    if (const auto value = name == entry ? given.reading.variables.find(name)
                                         : std::optional(entry.substr(name.size() + 1))) {
      environment[name] = *value;
    }
  }
}

std::string guest_path(const Value& value, const std::string& written) {
  std::string path = std::filesystem::path(written).lexically_normal();
  if (!path.starts_with('/')) {
    value.fail("expected an absolute path in the container, got \"" + written + "\"");
  }
  return path.size() > 1 && path.ends_with('/') ? path.substr(0, path.size() - 1) : path;
}

// Returns its name, if it has one.
std::string read_volume(const Value& volume, guests::Program& program) {
  Words parts;  // the source, if any, and the target
  bool is_bind = false;
  if (volume.is_map()) {
    volume.allow({"type", "source", "target"},
                 {"read_only", "bind", "volume", "tmpfs", "consistency"});
    is_bind = volume["type"] && volume["type"].choice({"volume", "bind", "tmpfs"}) == 1;
    parts = {volume["source"].text_or(""), volume["target"].text_or("")};
  } else {
    parts = split_at(':', volume.text());
    parts.insert(parts.begin(), parts.size() < 2 ? 2 - parts.size() : 0, "");
    is_bind = parts[0].find_first_of("./~") == 0;
    if (parts.size() > 2 && std::ranges::count(split_at(',', parts[2]), "ro") != 0) {
      volume.reading.ignored.insert(":ro");
    }
  }
  const std::string target = guest_path(volume, parts[1]);
  if (target == "/") {
    volume.fail("expected another target than /; x-drawproof has `root` for that");
  }
  program.mounts[target] = is_bind ? volume.real_path(parts[0]) : "";
  return is_bind ? "" : parts[0];
}

void read_command(const Value& keys, Service& service) {
  Words command = keys["entrypoint"].command();
  std::ranges::move(keys["command"].command(), std::back_inserter(command));
  if (service.is_bank) {
    service.program.arguments = std::move(command);
    return;
  }
  if ((command.empty() || command.front().starts_with('-')) && (keys["image"] || keys["build"])) {
    keys.fail(
        "drawproof runs no images, so it needs a command that begins with the program. Install "
        "that "
        "on this machine, or unpack `docker export` into a folder and name that as x-drawproof: "
        "{root: FOLDER}. `docker image inspect` shows the image's Entrypoint, Cmd and Env");
  }
  if (command.empty()) {
    keys.fail("expected a command");
  }
  service.program.file = command.front();
  service.program.arguments.assign(command.begin() + 1, command.end());
}

}  // namespace

Words read_container(const Value& keys, Words roots, Service& service) {
  guests::Program& program = service.program;
  program.roots = std::move(roots);
  program.sync_keeps_name = true;
  read_command(keys, service);
  program.folder = guest_path(keys["working_dir"], keys["working_dir"].text_or("/"));
  program.hostname = keys["hostname"].text_or("");
  Values environment{
      {"PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"},
      {"HOME", read_user(keys["user"], program)},
      {"ANTITHESIS_OUTPUT_DIR", std::filesystem::path(guests::kAssertionsPath).parent_path()},
      {"ANTITHESIS_SDK_LOCAL_OUTPUT", guests::kAssertionsPath}};
  read_added_groups(keys["group_add"], program);
  read_first_process(keys, program);
  read_env_files(keys["env_file"], environment);
  read_environment(keys["environment"], environment);
  service.assertions =
      guest_path(keys["environment"], environment["ANTITHESIS_OUTPUT_DIR"] + "/sdk.jsonl");
  program.environment.emplace();
  for (const auto& [name, value] : environment) {
    program.environment->push_back(name + "=" + value);
  }
  Words named;
  for (const Value& volume : keys["volumes"].items()) {
    named.push_back(read_volume(volume, program));
  }
  std::erase(named, "");
  return named;
}

}  // namespace compose
