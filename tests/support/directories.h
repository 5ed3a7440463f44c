// Where the tests find their files. Only directories.cc is compiled with these paths, so that
// checkouts share the compiler cache for all other tests.
#pragma once

#include <string>

namespace support {

// The root of the checkout. Both are absolute, without a slash at the end.
std::string source_directory();
std::string build_directory();

}  // namespace support
