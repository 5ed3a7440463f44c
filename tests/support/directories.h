// Where the tests find their files. Only directories.cc is compiled with these paths, so that
// checkouts share the compiler cache for all other tests.
#pragma once

#include <string>

namespace support {

// The root of the checkout, and the build directory: absolute paths without a trailing slash.
std::string source_directory();
std::string build_directory();

}  // namespace support
