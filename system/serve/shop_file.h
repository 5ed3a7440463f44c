// The file of `serve --shop`: a JSON object with members of lottery::Shop.
#pragma once

#include <string>

#include "system/lottery/web/shop.h"

namespace serve {

// Errors: StartError with the file and the member that is wrong.
lottery::Shop read_shop(const std::string& file);

}  // namespace serve
