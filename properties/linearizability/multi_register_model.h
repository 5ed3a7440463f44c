// Registers that a transaction reads and writes at one moment, as Knossos's multi-register:
//   txn [[:r k nil] [:w k v] ...] -> [[:r k v] [:w k v] ...]
// The steps may also be called :read and :write, and the operation may have any name. Values need
// not be unique.
#pragma once

#include "properties/linearizability/model.h"

namespace linearizability {

// Errors: InputError.
std::unique_ptr<Model> make_multi_register_model(const ModelOptions& options,
                                                 const Operations& operations,
                                                 const std::string& file);

}  // namespace linearizability
