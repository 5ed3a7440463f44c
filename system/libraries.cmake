# How a folder becomes a library. Its target is drawproof_NAME, so that it collides with none of a project
# that contains this one. Others link drawproof::NAME, and `--target NAME` builds it.

function(drawproof_add_library name)
  add_library(drawproof_${name} ${ARGN})
  add_library(drawproof::${name} ALIAS drawproof_${name})
  set_target_properties(drawproof_${name} PROPERTIES EXPORT_NAME ${name} OUTPUT_NAME ${name})
  if(PROJECT_IS_TOP_LEVEL)
    add_custom_target(${name})
    add_dependencies(${name} drawproof_${name})
  endif()
endfunction()

# As target_link_libraries(), with our libraries by their short names.
function(drawproof_link target scope)
  foreach(library ${ARGN})
    if(TARGET drawproof::${library})
      set(library drawproof::${library})
    endif()
    target_link_libraries(${target} ${scope} ${library})
  endforeach()
endfunction()

# Boost.Asio, compiled once. Beast too, by whoever says where its random numbers come from
# (simnet/beast.cc): with its functions inline as well there would be two of each error category,
# and an error equal or unequal to itself as the optimiser pleases.
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/generated/asio_src.cc CONTENT "#include <boost/asio/impl/src.hpp>\n")
drawproof_add_library(asio STATIC ${PROJECT_BINARY_DIR}/generated/asio_src.cc)
target_compile_definitions(drawproof_asio PUBLIC
  BOOST_ASIO_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED BOOST_BEAST_SEPARATE_COMPILATION)
target_link_libraries(drawproof_asio PUBLIC Boost::headers)

set(drawproof_common_header_list
  <boost/asio/any_io_executor.hpp> <boost/asio/as_tuple.hpp> <boost/asio/awaitable.hpp>
  <boost/asio/co_spawn.hpp> <boost/asio/ip/tcp.hpp> <boost/asio/use_awaitable.hpp> <boost/describe.hpp>
  <nlohmann/json.hpp> [["system/input/format.h"]] <algorithm> <charconv> <chrono> <deque> <filesystem> <fstream>
  <functional> <map> <memory> <optional> <ranges> <set> <source_location> <span> <sstream> <string> <variant> <vector>)
if(DRAWPROOF_UNITY)
  target_precompile_headers(drawproof_asio PRIVATE ${drawproof_common_header_list})
endif()
# The same headers for other targets. With another level of optimisation than that of its precompiled header, g++ 12
# crashes, so `core` has one for -Og.
function(drawproof_common_headers target)
  get_target_property(options ${target} COMPILE_OPTIONS)
  if(DRAWPROOF_UNITY AND options MATCHES "-Og")
    target_precompile_headers(${target} REUSE_FROM drawproof_core)
  elseif(DRAWPROOF_UNITY)
    target_precompile_headers(${target} REUSE_FROM drawproof_asio)
  endif()
endfunction()
# These do not use Asio, or have compiler flags of their own.
set(drawproof_without_common_headers probe input sqlite bls crypto raft script linearizability guests simnet)

# For code that neither a universe nor a user of the lottery waits for. -Og compiles a quarter faster than
# -O1, and also faster than -O0, which has to emit every inline function.
function(drawproof_compile_quickly target)
  if(PROJECT_IS_TOP_LEVEL AND NOT DRAWPROOF_SANITIZE)
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-Og>)
    if(DRAWPROOF_PROFILE)
      target_compile_options(${target} PRIVATE -fno-profile-${DRAWPROOF_PROFILE} -fno-lto)
    endif()
  endif()
endfunction()

# Of two copies of a template the linker keeps the first. So a program names the optimised libraries among
# these once more, ahead of everything else. Linkers other than mold and lld ignore that.
function(drawproof_optimised_first program)
  set(left ${ARGN})
  set(seen "")
  while(left)
    list(POP_FRONT left name)
    string(REGEX REPLACE "^drawproof::" "" name ${name})
    if(TARGET drawproof::${name} AND NOT name IN_LIST seen)
      list(APPEND seen ${name})
      get_target_property(more drawproof_${name} INTERFACE_LINK_LIBRARIES)
      get_target_property(options drawproof_${name} COMPILE_OPTIONS)
      get_target_property(type drawproof_${name} TYPE)
      if(more)
        list(APPEND left ${more})
      endif()
      if(type STREQUAL STATIC_LIBRARY AND NOT options MATCHES "-Og")
        target_link_options(${program} PRIVATE $<TARGET_FILE:drawproof::${name}>)
      endif()
    endif()
  endwhile()
endfunction()

# Folder = target = namespace. A large library has rooms: folders below its own that belong to
# the same target. tests/tidy holds DEPS and every #include against its table of who may use whom
# (tests/tidy/edges.cc).
#
# COLD: see drawproof_compile_quickly(). INTO: the sources go into the archive of that name, which is shared
# by small libraries that would each instantiate the same templates of JSON, fmt and the standard library.
function(drawproof_library name folder)
  cmake_parse_arguments(ARG "COLD" "INTO" "ROOMS;DEPS" ${ARGN})
  set(patterns ${PROJECT_SOURCE_DIR}/${folder}/*.cc)
  foreach(room ${ARG_ROOMS})
    list(APPEND patterns ${PROJECT_SOURCE_DIR}/${folder}/${room}/*.cc)
  endforeach()
  file(GLOB sources CONFIGURE_DEPENDS ${patterns})
  if(ARG_INTO)
    drawproof_add_library(${name} INTERFACE)
    drawproof_link(drawproof_${name} INTERFACE ${ARG_INTO})
    target_sources(drawproof_${ARG_INTO} PRIVATE ${sources})
    set_property(TARGET drawproof_${ARG_INTO} APPEND PROPERTY DRAWPROOF_PARTS ${name})
    get_target_property(parts drawproof_${ARG_INTO} DRAWPROOF_PARTS)
    list(REMOVE_ITEM ARG_DEPS ${parts})
    drawproof_link(drawproof_${ARG_INTO} PUBLIC ${ARG_DEPS})
    if(PROJECT_IS_TOP_LEVEL)
      add_dependencies(${name} drawproof_${ARG_INTO})
    endif()
    return()
  endif()
  drawproof_add_library(${name} STATIC ${sources})
  target_include_directories(drawproof_${name} INTERFACE $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>)
  drawproof_link(drawproof_${name} PUBLIC ${ARG_DEPS})
  if(ARG_COLD)
    drawproof_compile_quickly(drawproof_${name})
  endif()
  if(NOT name IN_LIST drawproof_without_common_headers)
    drawproof_common_headers(drawproof_${name})
  endif()
  if(folder MATCHES "^system/")
    set_property(DIRECTORY APPEND PROPERTY DRAWPROOF_SYSTEM_LIBRARIES drawproof_${name})
  endif()
endfunction()
