// A double charge that needs no planted bug: the bank loses its disk, and with it its keys.
#pragma once

#include <string>

#include "tests/traces/program.h"

namespace cli_test {

inline constexpr const char* kLossy =
    R"({"version": 1, "like": "quick", "name": "lossy",
        "faults": [{"kind": "disk_loss", "at_ms": 30000, "for_ms": 1000, "hosts": ["bank"]}]})";

// Runs drawproof in the folder.
inline Ended run_in(const Folder& folder, const std::vector<std::string>& arguments) {
  return run_program(drawproof(), arguments, 0, {}, {folder.path(), ""});
}

// Writes lossy.json and the trace whole.json of the first seed that charges twice. Returns the
// seed.
inline std::string save_double_charge(const Folder& folder) {
  folder.write("lossy.json", kLossy);
  for (int seed = 1; seed <= 50; ++seed) {
    const Ended ended =
        run_in(folder, {"run", "--scenario", "./lossy.json", "--seed", std::to_string(seed),
                        "--explain", "0", "--save-trace", "whole.json", "--force"});
    if (ended.code == 1 &&
        after(run_in(folder, {"debug", "whole.json", "-c", "quit"}).out, "Verdict        ")
            .starts_with("safety_violated S3")) {
      return std::to_string(seed);
    }
  }
  ADD_FAILURE() << "no seed charges twice";
  return "1";
}

inline bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

}  // namespace cli_test
