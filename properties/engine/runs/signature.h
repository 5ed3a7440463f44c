// Tells apart the messages of other people's programs. Unlike shape_of() it keeps quoted text and
// JSON, because there the words are often all that differs between two bugs.
#pragma once

#include <string>
#include <string_view>

namespace fuzz {

// The message with a '#' for each number and id, and for each list of them; at most about 500
// bytes. An id is a word with a digit, or one whose capitals look random. In a word such as
// test_2_refund, only the part with the digit is replaced.
std::string signature_of(std::string_view message);

}  // namespace fuzz
