// `drawproof properties` lists the properties that judge the lottery.
#pragma once

#include <vector>

#include "properties/lottery/evidence/catalogue.h"

namespace cli {

// Safety before liveness, each by number.
std::vector<properties::PropertyRow> sorted_properties();
const char* class_of(const properties::PropertyRow& row);

}  // namespace cli
