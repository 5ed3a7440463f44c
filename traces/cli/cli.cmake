# The program `drawproof`. Its sources are compiled once; the planted bugs of
# properties/bugs.cmake link the same objects.
file(GLOB cli_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/traces/cli/*.cc)
file(GLOB load_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/traces/cli/load/*.cc)
set(version_source ${PROJECT_BINARY_DIR}/generated/version.cc)
add_custom_target(commit BYPRODUCTS ${version_source}
  COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR} -DOUT=${version_source}
          -DVERSION=${PROJECT_VERSION} -P ${PROJECT_SOURCE_DIR}/traces/cli/commit.cmake
  COMMENT "Looking at the commit")
set_source_files_properties(${version_source} PROPERTIES GENERATED ON)

add_library(drawproof_cli_objects OBJECT ${cli_sources} ${load_sources} ${version_source})
add_dependencies(drawproof_cli_objects commit)
target_link_libraries(drawproof_cli_objects PUBLIC properties traces fuzz witness exports view
                      terminal commands serve CLI11::CLI11)
drawproof_common_headers(drawproof_cli_objects)
if(NOT DRAWPROOF_SANITIZE)
  # Universes allocate all the time, and calls into a shared library are dearer: 2 % less time.
  target_link_options(drawproof_cli_objects PUBLIC -static-libstdc++ -static-libgcc)
  # With jemalloc, if it is installed, a universe takes up to a tenth less time than with glibc's allocator.
  find_library(JEMALLOC_LIBRARY NAMES libjemalloc.a jemalloc)
  if(JEMALLOC_LIBRARY)
    target_link_libraries(drawproof_cli_objects PUBLIC ${JEMALLOC_LIBRARY} ${CMAKE_DL_LIBS})
  endif()
endif()
add_executable(drawproof $<TARGET_OBJECTS:drawproof_cli_objects>)
target_link_libraries(drawproof PRIVATE drawproof_cli_objects)
