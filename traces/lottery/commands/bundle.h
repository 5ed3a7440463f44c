// All that the lottery adds to the program `drawproof`.
#pragma once

#include <memory>
#include <string>

namespace commands {
struct Bundled;
}

namespace cli {

// `called_as` is argv[0], which reports use in command lines that people can copy.
std::shared_ptr<const commands::Bundled> bundled_lottery(const std::string& called_as);

}  // namespace cli
