// The forms of a text that differ only in how a keyboard has encoded it (Unicode Standard Annex
// 15). A text that is not UTF-8, or has more than 1,000 bytes, comes back unchanged.
//
// Names are stored in NFKC and small letters, and new passwords in NFC. A password is also tried as
// typed and in NFD, because earlier releases hashed it unchanged.
#pragma once

#include <string>
#include <string_view>

namespace lottery {

std::string composed(std::string_view text);    // NFC
std::string decomposed(std::string_view text);  // NFD
// NFKC_Casefold: also in small letters, with plain digits and spaces, and without invisible signs.
std::string folded(std::string_view text);

// Empty if the text is not UTF-8.
std::u32string code_points(std::string_view text);
// A small letter, a letter of a script without capitals, or a mark on one.
bool is_small_letter(char32_t point);

}  // namespace lottery
