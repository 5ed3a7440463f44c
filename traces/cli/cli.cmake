# The program `drawproof`. All but its main() is a library, which the program with the planted bugs links too.
file(GLOB cli_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/traces/cli/*.cc)
set(version_source ${PROJECT_BINARY_DIR}/generated/version.cc)
add_custom_target(drawproof_commit BYPRODUCTS ${version_source}
  COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR} -DOUT=${version_source}
          -DVERSION=${PROJECT_VERSION} -P ${PROJECT_SOURCE_DIR}/traces/cli/commit.cmake
  COMMENT "Looking at the commit")
# Alone, because each commit changes it.
set_source_files_properties(${version_source} PROPERTIES
  GENERATED ON SKIP_UNITY_BUILD_INCLUSION ON)

target_sources(drawproof_cli PRIVATE ${cli_sources} ${version_source})
add_dependencies(drawproof_cli drawproof_commit)
drawproof_link(drawproof_cli PUBLIC commands)
drawproof_compile_quickly(drawproof_cli)
drawproof_common_headers(drawproof_cli)

if(DRAWPROOF_LOTTERY)
  add_library(drawproof_main OBJECT ${PROJECT_SOURCE_DIR}/traces/cli/main/main.cc)
  set(top_library lottery_cli)
else()
  add_library(drawproof_main OBJECT ${PROJECT_SOURCE_DIR}/traces/cli/main/without_lottery.cc)
  set(top_library cli)
endif()
if(NOT DRAWPROOF_SANITIZE)
  # Universes allocate all the time, and calls into a shared library are dearer: 2 % less time.
  target_link_options(drawproof_main INTERFACE -static-libstdc++ -static-libgcc)
  # With jemalloc, if it is installed, a universe takes up to a tenth less time than with glibc's allocator.
  find_library(JEMALLOC_LIBRARY NAMES libjemalloc.a jemalloc)
  if(JEMALLOC_LIBRARY)
    target_link_libraries(drawproof_cli PUBLIC ${JEMALLOC_LIBRARY} ${CMAKE_DL_LIBS})
  endif()
endif()
target_link_libraries(drawproof_main INTERFACE drawproof::${top_library})
add_executable(drawproof)
target_link_libraries(drawproof PRIVATE drawproof_main)
drawproof_optimised_first(drawproof ${top_library})
include(${PROJECT_SOURCE_DIR}/traces/cli/portable.cmake)
