// add_switches CATALOGUE FOLDER FILE=SOURCE...: writes FOLDER/FILE, a copy of SOURCE with a switch
// for each bug or guard that the catalogue has in FILE. A copy that is right already is not
// touched.
#include <filesystem>
#include <fstream>
#include <iostream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "tests/switches/guards.h"
#include "tests/switches/switches.h"

namespace {

std::string text_of(const std::filesystem::path& file) {
  std::ostringstream text;
  text << std::ifstream(file, std::ios::binary).rdbuf();
  return text.str();
}

std::string copy_of(const nlohmann::json& catalogue, const std::string& file,
                    const std::string& source) {
  if (catalogue.contains("guards")) {
    return switches::with_guards(file, text_of(source), switches::guards_in(catalogue, file));
  }
  std::vector<switches::Change> changes;
  for (const nlohmann::json& bug : catalogue.at("bugs")) {
    if (bug.at("file") == file) {
      changes.push_back({bug.at("id"), bug.at("search"), bug.at("replace")});
    }
  }
  return switches::with_switches(file, text_of(source), changes);
}

void write_copy(const std::string& text, const std::filesystem::path& copy) {
  std::filesystem::create_directories(copy.parent_path());
  if (text != text_of(copy) && !(std::ofstream(copy, std::ios::binary) << text << std::flush)) {
    throw std::runtime_error(copy.string() + " cannot be written");
  }
}

}  // namespace

int main(int argc, char** argv) {
  if (argc < 3) {
    std::cerr << "usage: add_switches CATALOGUE FOLDER FILE=SOURCE...\n";
    return 2;
  }
  try {
    const nlohmann::json catalogue = nlohmann::json::parse(text_of(argv[1]));
    for (const std::string& pair : std::vector<std::string>(argv + 3, argv + argc)) {
      const std::string file = pair.substr(0, pair.find('='));
      write_copy(copy_of(catalogue, file, pair.substr(file.size() + 1)),
                 std::filesystem::path(argv[2]) / (file.ends_with(".cc") ? file : file + ".cc"));
    }
  } catch (const std::exception& error) {
    std::cerr << argv[1] << ": " << error.what() << "\n";
    return 1;
  }
}
