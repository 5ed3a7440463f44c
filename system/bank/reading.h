// The GET routes of the API: one object by its id, or a list of them page by page.
#pragma once

#include <string>

#include "system/bank/vault.h"

namespace bank {

// `list_lag_us`: the list of balance transactions has only those that are older. Errors: Invalid.
Json read(Vault& vault, const std::string& path, const Parameters& given, std::int64_t list_lag_us);

// Puts objects in the place of their ids, where the parameter `expand` asks for it.
void expand(Vault& vault, Json& object, const Parameters& given);

}  // namespace bank
