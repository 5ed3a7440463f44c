# Adds the simulated kernel to the library `guests`, with the functions of generated.h.
file(GLOB_RECURSE kernel_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/*.cc)
list(FILTER kernel_sources EXCLUDE REGEX "/kernel/preload/[^/]*$")
add_library(drawproof_guests_preload MODULE ${PROJECT_SOURCE_DIR}/simnet/guests/kernel/preload/preload.cc)
target_compile_options(drawproof_guests_preload PRIVATE -O2 -g0 -fno-exceptions -fno-sanitize=all -fno-lto)
target_link_options(drawproof_guests_preload PRIVATE -fno-sanitize=all -Wl,--as-needed -Wl,-z,now)

find_file(DRAWPROOF_SYSTEM_CALLS asm/unistd_64.h HINTS ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES} REQUIRED)
file(STRINGS ${DRAWPROOF_SYSTEM_CALLS} cases REGEX "^#define __NR_")
string(REGEX REPLACE "#define __NR_([a-z0-9_]+) ([0-9]+)" "\n    case \\2: return \"\\1\"" cases "${cases}")
set(generated ${PROJECT_BINARY_DIR}/generated/guests_kernel.cc)
file(GENERATE OUTPUT ${generated}.in CONTENT "#include \"simnet/guests/kernel/generated.h\"
asm(R\"(
  .pushsection .rodata
guests_preload_begin: .incbin \"$<TARGET_FILE:drawproof_guests_preload>\"
guests_preload_end: .popsection
)\");
extern \"C\" const char guests_preload_begin[], guests_preload_end[];
std::string_view guests::kernel::preload_library() { return {guests_preload_begin, guests_preload_end}; }
const char* guests::kernel::system_call_name(long number) {
  switch (number) {${cases};
  }
  return nullptr;
}
")
# The copy is newer whenever the library is.
add_custom_command(OUTPUT ${generated} DEPENDS drawproof_guests_preload ${generated}.in
  COMMAND ${CMAKE_COMMAND} -E copy ${generated}.in ${generated})
set_source_files_properties(${generated} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
add_library(drawproof_guests_kernel OBJECT ${kernel_sources} ${generated})
target_link_libraries(drawproof_guests_kernel PRIVATE drawproof::simnet)
target_sources(drawproof_guests PRIVATE $<TARGET_OBJECTS:drawproof_guests_kernel>)
target_compile_definitions(drawproof_guests PRIVATE DRAWPROOF_KERNEL)
