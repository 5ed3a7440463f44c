// Keeps printed text from steering a CI job. GitHub's runner obeys each line of output that begins
// with "::", also after white space, and "##[" anywhere.
#pragma once

#include <string>
#include <string_view>

namespace traces {

// The text with one character of each such mark written as JSON escapes it, so that a JSON text
// keeps its value. Its start counts as that of a line. A zero byte becomes '?'.
std::string inert(std::string_view text);

}  // namespace traces
