// fmt. Only its headers are used, and no installed header includes them, so that who links our
// libraries does not need it.
#pragma once

#define FMT_HEADER_ONLY
#include <fmt/format.h>
#include <fmt/ranges.h>
