// Finds secrets by their form, in text of which nothing else is known.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace traces {

// Such as "sk_live_". Empty: the text does not begin like a key.
std::string_view key_prefix_of(std::string_view text);

// Whether a name such as "mail_password" or "apiKey" says that its value is a secret. A plain "key"
// or "token" does not, because locks and idempotency keys are called so.
bool names_a_password(std::string_view name);

// Replaces each secret of a known form by ${secret}. Text that is redacted already stays as it is.
std::string without_known_forms(std::string_view text);

// The keys with a known prefix.
std::vector<std::string> known_keys_in(std::string_view text);

}  // namespace traces
