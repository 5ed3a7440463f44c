// Creates the replies of the reference, and compares replies.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "system/lottery/protocol/messages.h"

namespace properties {

// `current`: the JSON of the state that caused the refusal; left out when empty. The sentence for
// people stays empty, because it is not compared.
lottery::Reply refusal(int status, std::string_view word, std::string_view current = {});
lottery::Reply number_reply(std::string_view member, std::int64_t value);

// The stable word of an error body; empty when the body is no ErrorView.
std::string error_word(std::string_view body);

// Equal, except for the sentence for people in a refusal.
bool same_reply(const lottery::Reply& a, const lottery::Reply& b);

}  // namespace properties
