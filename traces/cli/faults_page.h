#pragma once

#include <string>

namespace cli {

// docs/reference/faults.md, which a test compares with this.
std::string faults_page();

}  // namespace cli
