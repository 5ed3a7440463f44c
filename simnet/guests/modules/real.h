// The functions of the C library that this folder replaces, as the library has them.
#pragma once

#include <dlfcn.h>

namespace guests {

template <class Function>
Function real(const char* name) {
  return reinterpret_cast<Function>(::dlsym(RTLD_NEXT, name));
}

}  // namespace guests

// REAL(socket)(domain, type, protocol) calls the library's.
#define REAL(name)                                                       \
  ([]() {                                                                \
    static const auto function = guests::real<decltype(&::name)>(#name); \
    return function;                                                     \
  }())
