# Makes the simulator and the tools around it installable as a CMake package:
#
#   cmake --install <build folder> --component simnet --prefix <prefix>
#   find_package(drawproof REQUIRED COMPONENTS simnet guests trial)
#   target_link_libraries(my_simulation PRIVATE drawproof::simnet)
#
# The installed files contain no paths of the build. The libraries of the system (Boost's
# headers, SQLite, xxHash and others) are looked up again where the package is used. simnet/env is left
# out, because it needs system/env.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

set(drawproof_cmake_dir ${CMAKE_INSTALL_LIBDIR}/cmake/drawproof)
set(drawproof_source_dir ${CMAKE_INSTALL_DATADIR}/drawproof/source)

# The program links the libraries, but they can be built without it.
install(CODE [[
  if(NOT CMAKE_INSTALL_COMPONENT AND NOT EXISTS "$<TARGET_FILE:drawproof>")
    message(STATUS "Without the program, because the target drawproof is not built")
    set(CMAKE_INSTALL_COMPONENT simnet)
  endif()]] ALL_COMPONENTS)

# What `trial` needs, and with it every part that is of use by itself.
set(drawproof_installed simnet guests probe input sqlite faults script core text calls guest_rows model engine exhaustive
  tools fuzz story run_diff terminal exports view causes findings commands trial)

# XXHASH_LIBRARY and the like are paths of the machine that builds. The installed package uses
# targets from drawproofConfig.cmake instead.
foreach(library ${drawproof_installed})
  get_property(interface TARGET drawproof_${library} PROPERTY INTERFACE_LINK_LIBRARIES)
  foreach(name xxhash duktape dw elf utf8proc)
    string(TOUPPER ${name}_LIBRARY path)
    list(TRANSFORM interface
      REPLACE "^${${path}}$"
              "$<BUILD_INTERFACE:${${path}}>;$<INSTALL_INTERFACE:drawproof::${name}>")
  endforeach()
  set_target_properties(drawproof_${library} PROPERTIES INTERFACE_LINK_LIBRARIES "${interface}")
  target_include_directories(drawproof_${library} INTERFACE $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
endforeach()

target_compile_features(drawproof_asio INTERFACE cxx_std_20)
if(DRAWPROOF_SANITIZE)
  set(sanitizers -fsanitize=address,undefined)
  target_compile_options(drawproof_asio INTERFACE $<INSTALL_INTERFACE:${sanitizers}>)
  target_link_options(drawproof_asio INTERFACE $<INSTALL_INTERFACE:${sanitizers}>)
endif()

list(TRANSFORM drawproof_installed PREPEND drawproof_)
install(TARGETS drawproof_asio ${drawproof_installed} EXPORT drawproof_simnet
  ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}/drawproof COMPONENT simnet)
install(EXPORT drawproof_simnet NAMESPACE drawproof:: FILE drawproofSimnet.cmake
  DESTINATION ${drawproof_cmake_dir} COMPONENT simnet)
install(CODE "set(source [[${PROJECT_SOURCE_DIR}]])\nset(destination [[${CMAKE_INSTALL_INCLUDEDIR}]])" COMPONENT simnet)
install(SCRIPT ${CMAKE_CURRENT_LIST_DIR}/install_headers.cmake COMPONENT simnet)
install(FILES ${PROJECT_SOURCE_DIR}/simnet/guests/guest.cmake
  DESTINATION ${drawproof_cmake_dir} COMPONENT simnet)

# For projects with another version of Boost (drawproofConfig.cmake.in).
install(FILES ${PROJECT_SOURCE_DIR}/CMakeLists.txt DESTINATION ${drawproof_source_dir} COMPONENT simnet)
install(DIRECTORY system simnet faults properties traces DESTINATION ${drawproof_source_dir} COMPONENT simnet
  PATTERN "traces/corpus" EXCLUDE PATTERN "*.png" EXCLUDE PATTERN "*.md" EXCLUDE)

configure_package_config_file(${CMAKE_CURRENT_LIST_DIR}/drawproofConfig.cmake.in
  ${PROJECT_BINARY_DIR}/generated/drawproofConfig.cmake
  INSTALL_DESTINATION ${drawproof_cmake_dir} PATH_VARS drawproof_source_dir
  NO_SET_AND_CHECK_MACRO NO_CHECK_REQUIRED_COMPONENTS_MACRO)
write_basic_package_version_file(${PROJECT_BINARY_DIR}/generated/drawproofConfigVersion.cmake
  COMPATIBILITY SameMajorVersion)
install(FILES ${PROJECT_BINARY_DIR}/generated/drawproofConfig.cmake
              ${PROJECT_BINARY_DIR}/generated/drawproofConfigVersion.cmake
  DESTINATION ${drawproof_cmake_dir} COMPONENT simnet)
