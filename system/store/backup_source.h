// What a backup needs of a service that goes on working. All of it is used on the service's thread.
// Errors everywhere: store::Error.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "system/store/database.h"
#include "system/store/plain_file.h"

namespace store {

struct BackupSource {
  Database* database = nullptr;  // outlives the service's coroutines
  // The rest may be empty.
  std::function<env::awaitable<bool>()> is_current = {};  // false: others may know more
  std::function<void()> commit = {};                      // ends the open transaction
  // What belongs to the database as it is now. These bytes stay while the result of hold() lives.
  std::function<std::vector<FilePart>()> other_files = {};
  std::function<std::shared_ptr<void>()> hold = {};
};

}  // namespace store
