// Which code runs, and with which seeds a campaign of it begins.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

namespace terminal {

// The file that this process runs; empty if that cannot be told.
std::filesystem::path this_program();
// A hash of it.
std::uint64_t hash_of_this_program();

// The hash of the commit that a CI system builds; empty elsewhere.
std::string commit_in_ci();

// In CI the seeds follow from the commit: repeating a build runs the same seeds, and another commit
// runs other ones. Elsewhere every campaign gets new seeds. `commit`: of this program, if it knows.
std::uint64_t new_seed_base(const std::string& commit);

}  // namespace terminal
