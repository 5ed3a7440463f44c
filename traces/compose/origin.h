// Finds out whether a trace or a campaign was made with a Compose file, and with which.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "faults/input.h"

namespace compose {

struct Origin {
  std::string stored_in;  // the trace, or the database
  faults::Json scenario;  // as it is stored there
};

// Of the first trace that has one. A file that cannot be read has none: the command that needs it
// says what is wrong.
std::optional<Origin> origin_of_traces(const std::vector<std::string>& traces);
// Of the scenario of that name in the database; without a name, of the latest campaign.
std::optional<Origin> origin_of_campaign(const std::string& database, const std::string& scenario);

// Errors: faults::InputError if one of the files is a trace of another kind of system.
void refuse_other_traces(const std::vector<std::string>& traces);

// Looks from the working folder, from each folder above the trace or database, and then from each
// above the working folder. Errors:
// faults::InputError.
std::string find_file(const Origin& origin);

}  // namespace compose
