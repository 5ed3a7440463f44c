// fmt. Its functions are compiled once, in format.cc, and no installed header includes it. So a
// program that links our libraries does not need fmt, and the namespace lets it have its own.
#pragma once

#define FMT_BEGIN_NAMESPACE \
  namespace fmt {           \
  inline namespace drawproof {
#define FMT_END_NAMESPACE \
  }                       \
  }

#include <fmt/format.h>
#include <fmt/ranges.h>
