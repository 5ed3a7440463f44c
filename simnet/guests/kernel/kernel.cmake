# Adds the simulated kernel to the library `guests`, with the images of stub/ and the names of system calls.
file(GLOB core_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/simnet/guests/kernel/*.cc)
file(GLOB calls_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/simnet/guests/kernel/calls/*.cc)
file(GLOB files_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/simnet/guests/kernel/files/*.cc)
file(GLOB memory_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/simnet/guests/kernel/memory/*.cc)
file(GLOB net_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/simnet/guests/kernel/net/*.cc)

add_subdirectory(${PROJECT_SOURCE_DIR}/simnet/guests/kernel/stub)
set(images "")
set(cases "")
foreach(image stub vdso preload voidstar)
  string(APPEND images "guests_${image}_begin: .incbin \"$<TARGET_FILE:drawproof_guests_${image}>\"\nguests_${image}_end:\n")
  string(APPEND cases "\n    case Image::${image}:\n      extern const char guests_${image}_begin[] asm(\"guests_${image}_begin\"), "
    "guests_${image}_end[] asm(\"guests_${image}_end\");\n      return {guests_${image}_begin, guests_${image}_end};")
endforeach()

find_file(DRAWPROOF_SYSTEM_CALLS asm/unistd_64.h HINTS ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES} REQUIRED)
file(STRINGS ${DRAWPROOF_SYSTEM_CALLS} names REGEX "^#define __NR_")
string(REGEX REPLACE "#define __NR_([a-z0-9_]+) ([0-9]+)" "\n    case \\2: return \"\\1\"" names "${names}")
set(generated ${PROJECT_BINARY_DIR}/generated/guests_kernel.cc)
file(GENERATE OUTPUT ${generated}.in CONTENT "#include \"simnet/guests/kernel/calls/names.h\"
#include \"simnet/guests/kernel/memory/images.h\"
asm(R\"(
.pushsection .rodata
${images}.popsection
)\");
std::string_view guests::kernel::content_of(Image image) {
  switch (image) {${cases}
  }
  return {};
}
const char* guests::kernel::system_call_name(long number) {
  switch (number) {${names};
  }
  return nullptr;
}
")
# ccache does not see what .incbin reads, so the source ends with a hash of the images.
add_custom_command(OUTPUT ${generated} COMMAND ${CMAKE_COMMAND} -E copy ${generated}.in ${generated}
  COMMAND sh -c [[echo "static_assert(sizeof \"$(cat "$@" | sha256sum)\");" >>"$0"]] ${generated}
    $<TARGET_FILE:drawproof_guests_stub> $<TARGET_FILE:drawproof_guests_vdso> $<TARGET_FILE:drawproof_guests_preload>
    $<TARGET_FILE:drawproof_guests_voidstar>
  VERBATIM
  DEPENDS drawproof_guests_stub drawproof_guests_vdso drawproof_guests_preload drawproof_guests_voidstar ${generated}.in)
set_source_files_properties(${generated} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_sources(drawproof_guests PRIVATE ${core_sources} ${calls_sources} ${files_sources} ${memory_sources} ${net_sources}
  ${generated})
target_compile_definitions(drawproof_guests PRIVATE DRAWPROOF_KERNEL)
find_library(DW_LIBRARY dw REQUIRED)
find_library(ELF_LIBRARY elf REQUIRED)
target_link_libraries(drawproof_guests PUBLIC ${DW_LIBRARY} ${ELF_LIBRARY})
