#include "traces/compose/project/accounts.h"

#include <algorithm>
#include <filesystem>

#include "system/input/options.h"
#include "system/text/text.h"
#include "traces/compose/project/service_files.h"

namespace compose {
namespace {

// With the lines that were added, or else of the first root that has it.
std::string table_of(const guests::Program& program, const std::string& path) {
  if (program.files.contains(path)) {
    return program.files.at(path);
  }
  const std::string real = find_real(program.roots, {}, path).real;
  std::error_code error;
  return std::filesystem::is_regular_file(real, error)
             ? input::read_text_file(real, input::kInputLimit_bytes)
             : "";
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

}  // namespace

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

std::string read_user(const Value& user, const std::string& of_image, guests::Program& program) {
  const std::string text = user.text_or("");
  const std::string otherwise = of_image.empty() ? "root" : of_image;
  const Words names = split_at(':', text.empty() ? otherwise : text);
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

}  // namespace compose
