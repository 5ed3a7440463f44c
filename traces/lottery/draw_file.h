// The file with the public records of draws, which `run --save-draws` writes and `verify-draw`
// reads.
#pragma once

#include <string>
#include <vector>

#include "properties/lottery/draws/draw_record.h"

namespace cli {

// Errors: faults::InputError, also when the file exists and `force` is false.
void save_draw_records(const std::vector<properties::DrawRecord>& records, const std::string& file,
                       bool force);
// Errors: faults::InputError naming file and member.
std::vector<properties::DrawRecord> read_draw_file(const std::string& file);

}  // namespace cli
