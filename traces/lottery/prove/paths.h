// A counterexample of the search through all orders of events: as a text, and as a file.
// docs/lottery/formats.md documents that.
#pragma once

#include <optional>
#include <string>

#include "properties/engine/search/proving.h"
#include "properties/lottery/purchases/bounds.h"
#include "traces/exhaustive/search.h"

namespace cli {

std::vector<std::string> names_in(const exhaustive::Path& path);
int exit_code(const exhaustive::Failure& failure);

// REQUIRES: the result has a failure, and is one of this model.
std::string path_explanation(exhaustive::Model& model, const purchases::Bounds& bounds,
                             const exhaustive::Result& result);
// Returns the name of the file. Errors: faults::InputError.
std::string save_path(const purchases::Bounds& bounds, const exhaustive::Result& result,
                      const std::string& findings);

bool is_path_file(const std::string& file);
// Takes the steps of the file again. Errors: faults::InputError.
search::Proof follow_path(const std::string& file);
// `given`: the options of `replay`. Returns the exit code. Errors: faults::InputError.
int replay_path(const std::string& file, const std::vector<std::string>& given);

}  // namespace cli
