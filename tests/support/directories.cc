#include "tests/support/directories.h"

namespace support {

std::string source_directory() { return DRAWPROOF_SOURCE_DIR; }
std::string build_directory() { return DRAWPROOF_BINARY_DIR; }

}  // namespace support
