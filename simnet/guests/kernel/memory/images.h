// What the sources in stub/ have become. The library contains them, so nothing must be installed.
#pragma once

#include <string_view>

namespace guests::kernel {

enum class Image { stub, vdso, preload, voidstar };

inline constexpr const char* kPreloadPath = "/proc/drawproof.so";

// kernel.cmake generates it.
std::string_view content_of(Image image);

}  // namespace guests::kernel
