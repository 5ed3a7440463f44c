// Which names and passwords somebody may choose.
#pragma once

#include <string>
#include <string_view>

namespace lottery {

// As it is stored: folded (unicode.h), without the spaces that a keyboard adds.
std::string plain_name(std::string_view typed);

// These say what is wrong, in a sentence for people; empty: nothing. The first allows every name
// that a stored account may have, and so must not get stricter.
std::string complaint_about_name(std::string_view name);
std::string complaint_about_new_name(std::string_view name);
std::string complaint_about_password(std::string_view password, std::string_view name);

std::string_view common_passwords();  // the text of common_passwords.txt

}  // namespace lottery
