// Says how the rows of a run differ from those of serial runs.
#pragma once

#include <functional>
#include <string>

#include "properties/rows/difference.h"

namespace compose {

// "orders has 7 rows, and serial runs have 6". `clean`: hides the secrets in a value.
std::string words_of(const rows::Anomaly& anomaly, bool is_mixture, const rows::Tables& own,
                     const std::function<std::string(const std::string&)>& clean);

}  // namespace compose
