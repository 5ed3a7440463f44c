// What is in a data folder, what is wrong with it, and what an operator can do about it. It changes
// no content, but finishes what a crash has interrupted in a database, as a start would.
#pragma once

#include <string>
#include <vector>

namespace serve {

struct Examination {
  std::vector<std::string> facts;
  std::vector<std::string> problems;  // each names the file, and says what to do
};

enum class Depth {
  start,  // what a start of `serve` reads
  whole,  // every page, block and record
};

// Errors: StartError when the folder is none of `serve`, is in use, or has an unknown format.
Examination examine(const std::string& data, Depth depth);
// Errors: StartError when its list of files cannot be read.
Examination examine_backup(const std::string& folder);

}  // namespace serve
