// Amounts as people read them. The lottery writes them as its bank does.
#pragma once

#include "system/bank/money.h"

namespace lottery {

using bank::money;

}  // namespace lottery
