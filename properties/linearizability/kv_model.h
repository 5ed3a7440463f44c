// One key of Porcupine's key-value store: `get` -> text, `put` text and `append` text. Texts need
// not be unique.
#pragma once

#include "properties/linearizability/model.h"

namespace linearizability {

// Errors: InputError.
std::unique_ptr<Model> make_kv_model(const ModelOptions& options, const Operations& operations,
                                     const std::string& file);

}  // namespace linearizability
