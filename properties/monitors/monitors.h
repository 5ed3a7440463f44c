#pragma once

#include <memory>
#include <vector>

#include "properties/monitors/monitor.h"

namespace properties {

std::vector<std::unique_ptr<Monitor>> all_monitors();

}  // namespace properties
