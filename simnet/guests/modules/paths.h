// The files that a guest sees by their names: those of its host's disk, and below them those of the
// real machine, which it can read. A real file that it opens to write is copied to the disk first.
#pragma once

#include <sys/stat.h>

#include <string>
#include <vector>

#include "simnet/guests/modules/process.h"

namespace guests {

// An absolute path without "." and "..". `at`: the descriptor of a directory, or AT_FDCWD.
std::string absolute(const Process& process, int at, const char* path);

// What is at a path.
enum class Place {
  nothing,      // neither on the disk nor on the real machine
  file,         // on the disk
  directory,    // on the disk
  real,         // a file of the real machine
  real_folder,  // a directory of the real machine
};
Place place_of(Process& process, const std::string& path);

// As open(2) for all paths but those of Place::real that are only read. Returns a descriptor or
// -errno.
int open_simulated(Process& process, const std::string& path, int flags);

// As stat(2) for what is on the disk.
void describe(Process& process, const std::string& path, Place place, off_t size,
              struct stat& into);

// The names in a directory of the disk; those of directories end with "/".
std::vector<std::string> names_in(Process& process, const std::string& path);

// mkdir(2), rmdir(2), unlink(2) and rename(2). Return -errno when they fail.
int make_directory(Process& process, const std::string& path);
int remove_directory(Process& process, const std::string& path);
int remove_file(Process& process, const std::string& path);
int rename_file(Process& process, const std::string& from, const std::string& to);

}  // namespace guests
