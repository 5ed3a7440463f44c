// Which keys of Redis a query of the table redis_keys can see.
#pragma once

#include <set>
#include <string>

namespace rows {

// Patterns of the command KEYS that match at least all those keys. They are narrower than "*" if
// each SELECT has redis_keys as its only table, and its WHERE demands `key = 'a'`,
// `key IN ('a', 'b')`, `key LIKE 'a%'` or `key GLOB 'a*'`.
std::set<std::string> redis_patterns_of(const std::string& sql);

}  // namespace rows
