# The target drawproof_portable: the program once more, as portable/drawproof, with no shared library but glibc.
# traces/ci/package puts it into the archive. The usual program keeps the shared libraries, so that it gets the
# system's security updates.
#
# It links the same objects. The static libraries come first and whole, so --as-needed drops the shared ones that
# those objects ask for.
set(archives)
foreach(name ssl crypto z xxhash yaml dw elf lzma bz2 sodium)
  find_library(STATIC_${name} lib${name}.a)
  mark_as_advanced(STATIC_${name})
  if(STATIC_${name})
    list(APPEND archives ${STATIC_${name}})
  endif()
endforeach()
# Debian has no static Duktape, but its source.
find_file(DUKTAPE_SOURCE duktape.c PATHS /usr/share/duktape)
add_executable(drawproof_portable EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/traces/cli/main/portable.cc)
if(DUKTAPE_SOURCE)
  set(duktape_object ${PROJECT_BINARY_DIR}/generated/duktape.o)
  add_custom_command(OUTPUT ${duktape_object} DEPENDS ${DUKTAPE_SOURCE} VERBATIM
    COMMAND ${CMAKE_CXX_COMPILER} -x c -O2 -fPIE -fexceptions -c ${DUKTAPE_SOURCE} -o ${duktape_object})
  target_sources(drawproof_portable PRIVATE ${duktape_object})
endif()
target_link_libraries(drawproof_portable PRIVATE
  -Wl,--as-needed,--allow-multiple-definition,--whole-archive ${archives} -Wl,--no-whole-archive drawproof_main)
set_target_properties(drawproof_portable PROPERTIES
  OUTPUT_NAME drawproof RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/portable)
drawproof_optimised_first(drawproof_portable ${top_library})
