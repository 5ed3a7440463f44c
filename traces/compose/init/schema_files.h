// Guesses which tables hold a project's stock and money, from the files that create them. Nothing
// runs for that, so it misses the tables that only a program knows.
#pragma once

#include <filesystem>
#include <set>
#include <string>

namespace compose {

// Reads *.sql and Rails's schema.rb below the folder, but not in those of dependencies.
std::set<std::string> likely_tables(const std::filesystem::path& folder);

}  // namespace compose
