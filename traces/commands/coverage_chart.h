// The part of a campaign's page that shows how its coverage grew.
#pragma once

#include <string>

#include "traces/fuzz/corpus_tables.h"

namespace commands {

// HTML with a chart for each kind of feature that was reached. Empty: no guided search has run.
std::string coverage_charts(const fuzz::SearchTotals& search);

}  // namespace commands
