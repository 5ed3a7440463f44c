// Asserts as Antithesis's SDKs do, through libvoidstar.so, that a random number is even.
#include <dlfcn.h>

#include <cstdint>
#include <string>

int main() {
  void* const library = dlopen("/usr/lib/libvoidstar.so", RTLD_NOW);
  if (library == nullptr) {
    return 1;
  }
  const auto send =
      reinterpret_cast<void (*)(const char*, std::size_t)>(dlsym(library, "fuzz_json_data"));
  const auto flush = reinterpret_cast<void (*)()>(dlsym(library, "fuzz_flush"));
  const auto random = reinterpret_cast<std::uint64_t (*)()>(dlsym(library, "fuzz_get_random"));
  const std::string message =
      R"({"antithesis_assert": {"hit": true, "must_hit": true, "assert_type": "always", "display_type": "Always", )"
      R"("message": "it is even", "id": "it is even", "details": null, "condition": )" +
      std::string(random() % 2 == 0 ? "true" : "false") +
      R"(, "location": {"class": "", "function": "main", "file": "asserter.cc", "begin_line": 1, "begin_column": 0}}})";
  send(message.data(), message.size());
  flush();
}
