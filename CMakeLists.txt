cmake_minimum_required(VERSION 3.25)
project(drawproof VERSION 0.6.0 LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
if(PROJECT_IS_TOP_LEVEL)
  if(NOT CMAKE_BUILD_TYPE)
    set(CMAKE_BUILD_TYPE Release)
  endif()
  # A universe runs as fast as with -O2, and compiling takes a quarter less time.
  set(CMAKE_CXX_FLAGS_RELEASE "-O1 -g1")
  set(CMAKE_CXX_FLAGS_DEBUG "-O0 -g")
else()
  # Part of another project (add_subdirectory, FetchContent): only what that uses is built.
  set_property(DIRECTORY PROPERTY EXCLUDE_FROM_ALL ON)
endif()

option(DRAWPROOF_SANITIZE "Build with AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
option(DRAWPROOF_LOTTERY "Build the lottery. Without it, the program tests only Compose files" ON)
set(has_tests OFF)
if(PROJECT_IS_TOP_LEVEL AND DRAWPROOF_LOTTERY)
  set(has_tests ON)
endif()
option(DRAWPROOF_TESTS "Build the tests" ${has_tests})
option(DRAWPROOF_UNITY "Compile several sources at once, and common headers once: for whole builds" OFF)
option(DRAWPROOF_DEBUG_INFO "Lines of sources in stacks and profiles: an eighth of the time for a build" ON)
option(DRAWPROOF_BUGS "Define the target `bugs`: the program with the planted bugs of properties/bugs.json" OFF)
set(DRAWPROOF_PROFILE "" CACHE STRING "generate or use: the two steps of traces/ci/build-fast, with g++")
if(NOT DRAWPROOF_LOTTERY AND (DRAWPROOF_TESTS OR DRAWPROOF_BUGS))
  message(FATAL_ERROR "The tests and the planted bugs need the lottery. With -DDRAWPROOF_LOTTERY=OFF, "
    "also give -DDRAWPROOF_TESTS=OFF -DDRAWPROOF_BUGS=OFF, or use the preset shop")
endif()

if(PROJECT_IS_TOP_LEVEL AND NOT DRAWPROOF_DEBUG_INFO)
  set(CMAKE_CXX_FLAGS_RELEASE "-O1 -g0")
endif()
if(DRAWPROOF_PROFILE)
  set(CMAKE_CXX_FLAGS_RELEASE "-O2 -g0")
  # Code that the training does not run is optimised for size, which also suits the instruction cache.
  add_compile_options(-fprofile-${DRAWPROOF_PROFILE} -Wno-missing-profile)
  add_link_options(-fprofile-${DRAWPROOF_PROFILE})
  if(DRAWPROOF_PROFILE STREQUAL use)
    add_compile_options(-flto=auto)
    # False alarms of g++ 12: on the frames of inline coroutines, and on short strings.
    add_link_options(-flto=auto -Wno-odr -Wno-stringop-overflow)
  endif()
endif()

find_program(CCACHE ccache)
if(CCACHE)
  # The sloppiness lets ccache keep what was compiled with precompiled headers. In depend mode a miss
  # costs no extra run of the preprocessor. Huge pages save the compiler a part of its page faults.
  set(cache_settings CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_DEPEND=1)
  if(NOT DRAWPROOF_DEBUG_INFO)
    # Checkouts share the cache, so no object may contain the path of one, as debug information does. __FILE__ then
    # starts at the root of the checkout, whether ccache gives the compiler absolute or relative paths.
    list(APPEND cache_settings CCACHE_BASEDIR=${PROJECT_SOURCE_DIR})
    cmake_path(RELATIVE_PATH PROJECT_SOURCE_DIR BASE_DIRECTORY ${PROJECT_BINARY_DIR} OUTPUT_VARIABLE checkout)
    add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/= -fmacro-prefix-map=${checkout}/=)
  endif()
  set(CMAKE_CXX_COMPILER_LAUNCHER env ${cache_settings} GLIBC_TUNABLES=glibc.malloc.hugetlb=1 ${CCACHE})
endif()
find_program(MOLD mold)
if(MOLD)
  add_link_options(-fuse-ld=mold)
endif()

# The same seed must give the same digest on every compiler and flag.
add_compile_options(-Wall -Wextra -ffp-contract=off)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # False alarm of g++ 12 on Asio's coroutine frame allocator once it is inlined.
  add_compile_options(-Wno-mismatched-new-delete)
endif()
if(DRAWPROOF_UNITY)
  set(CMAKE_UNITY_BUILD ON)
  include(system/batches.cmake)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # A coroutine's frame may hold types of its own file's unnamed namespace: no included file is
    # a header here.
    add_compile_options(-Wno-subobject-linkage)
    # A tenth less time, for a third more memory: the compiler collects its garbage less often.
    add_compile_options(--param=ggc-min-heapsize=524288)
  endif()
endif()
if(DRAWPROOF_SANITIZE)
  set(CMAKE_CXX_FLAGS_RELEASE "-O1 -g1")
  set(CMAKE_CXX_FLAGS_DEBUG "-O0 -g1")
  add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    add_compile_options(-Wno-maybe-uninitialized)  # false alarms in std::regex with sanitizers
  endif()
  add_link_options(-fsanitize=address,undefined)
endif()

# GLOBAL: a project that contains this one links its guests with these two.
find_package(Boost 1.81 REQUIRED GLOBAL)
# The static library, if there is one: a universe spends a third of its time in SQLite, and calls into
# a shared library are dearer. The whole universe takes a tenth less time.
find_library(SQLite3_LIBRARY NAMES libsqlite3.a sqlite3)
find_package(SQLite3 REQUIRED GLOBAL)
find_package(nlohmann_json REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(ZLIB REQUIRED)
find_package(CLI11 REQUIRED)
find_package(fmt REQUIRED)
include_directories(SYSTEM $<TARGET_PROPERTY:fmt::fmt,INTERFACE_INCLUDE_DIRECTORIES>)  # system/input/format.h
find_library(XXHASH_LIBRARY xxhash REQUIRED)
find_library(DUKTAPE_LIBRARY duktape REQUIRED)
find_library(YAML_LIBRARY yaml REQUIRED)
# Static if they can be: the shared libarchive loads ten more libraries, also in each run of the bank as a guest.
find_library(ARCHIVE_LIBRARY NAMES libarchive.a archive REQUIRED)
find_library(ZSTD_LIBRARY NAMES libzstd.a zstd REQUIRED)
find_library(UTF8PROC_LIBRARY NAMES libutf8proc.a utf8proc REQUIRED)

include_directories(${PROJECT_SOURCE_DIR})

include(system/libraries.cmake)
drawproof_library(probe      system/probe   DEPS)
drawproof_library(input      system/input   COLD DEPS nlohmann_json::nlohmann_json ${UTF8PROC_LIBRARY})
drawproof_library(env        system/env     DEPS asio)
drawproof_library(real       system/real    DEPS env input OpenSSL::SSL)
drawproof_library(sqlite     system/sqlite  DEPS SQLite::SQLite3 ${XXHASH_LIBRARY})
drawproof_library(store      system/store   DEPS env probe sqlite ZLIB::ZLIB ${XXHASH_LIBRARY})
drawproof_library(rpc        system/rpc     DEPS env probe nlohmann_json::nlohmann_json)
drawproof_library(traffic    system/traffic DEPS rpc ${XXHASH_LIBRARY})
drawproof_library(script     system/script  DEPS Boost::headers ${DUKTAPE_LIBRARY})
drawproof_library(crypto     system/crypto  DEPS OpenSSL::Crypto)
drawproof_library(bank       system/bank    DEPS traffic store crypto)
drawproof_library(simnet     simnet         DEPS asio SQLite::SQLite3 ${XXHASH_LIBRARY})
# xxh_x86dispatch.h, which hashes with wide vectors, redefines names of xxhash.h. So the source that
# includes it is compiled alone.
set_source_files_properties(${PROJECT_SOURCE_DIR}/simnet/file_image.cc
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
drawproof_library(sim_env    simnet/env     DEPS simnet env)
drawproof_library(faults     faults         DEPS simnet input)
drawproof_library(guests     simnet/guests  DEPS simnet)
include(simnet/guests/guest.cmake)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
  include(simnet/guests/kernel/kernel.cmake)
endif()
drawproof_library(linearizability properties/linearizability ROOMS files transactions DEPS input)

drawproof_add_library(core STATIC)  # the engine, and what it needs above the simulator
drawproof_compile_quickly(drawproof_core)
if(DRAWPROOF_UNITY)
  target_precompile_headers(drawproof_core PRIVATE ${drawproof_common_header_list})
endif()
drawproof_library(text       system/text     INTO core DEPS input)
drawproof_library(calls      simnet/calls    INTO core ROOMS protocols splitting DEPS text simnet)
drawproof_library(guest_rows properties/rows INTO core DEPS calls sqlite OpenSSL::Crypto)
drawproof_library(model      properties/model INTO core DEPS simnet)
drawproof_library(engine     properties/engine INTO core
  ROOMS trace processes observed shrink runs search search/seeds search/aimed search/faults search/orders
  DEPS faults calls guest_rows)
drawproof_library(exhaustive traces/exhaustive INTO core DEPS engine model)

drawproof_add_library(tools STATIC)
drawproof_compile_quickly(drawproof_tools)
drawproof_common_headers(drawproof_tools)
drawproof_library(fuzz       traces/fuzz     INTO tools DEPS engine sqlite ZLIB::ZLIB)
drawproof_library(story      traces/story    INTO tools DEPS engine script)
drawproof_library(run_diff   traces/explain  INTO tools DEPS story)
drawproof_library(terminal   traces/terminal INTO tools DEPS run_diff)
drawproof_library(exports    traces/exports  INTO tools DEPS story)
drawproof_library(view       traces/view     INTO tools DEPS run_diff ZLIB::ZLIB OpenSSL::Crypto)
drawproof_library(causes     traces/causes   INTO tools DEPS terminal)
drawproof_library(findings   traces/findings INTO tools DEPS causes exports fuzz)
drawproof_library(commands   traces/commands INTO tools ROOMS debug program prove run
  DEPS findings view CLI11::CLI11 ${CMAKE_DL_LIBS})
drawproof_library(trial      traces/trial COLD ROOMS compiled engine DEPS commands probe)

drawproof_add_library(cli STATIC)  # traces/cli/cli.cmake has the rest
drawproof_library(bank_command system/bank/command INTO cli DEPS bank real input CLI11::CLI11)
drawproof_library(images     simnet/containers/images INTO cli DEPS text crypto ${ARCHIVE_LIBRARY} ${ZSTD_LIBRARY} ZLIB::ZLIB)
drawproof_library(tls        simnet/containers/tls INTO cli DEPS text OpenSSL::SSL)
drawproof_library(suggest    properties/rows/suggest INTO cli DEPS guest_rows)
drawproof_library(compose    traces/compose INTO cli ROOMS checks init project
  DEPS suggest images tls trial guests linearizability OpenSSL::Crypto ${YAML_LIBRARY})
if(PROJECT_IS_TOP_LEVEL)
  if(NOT DRAWPROOF_SANITIZE)  # guests do not run under it
    include(traces/trial/examples/examples.cmake)
  endif()
  foreach(hot simnet linearizability)  # programs of others and large histories wait for little else
    target_compile_options(drawproof_${hot} PRIVATE $<$<CONFIG:Release>:-O2>)
  endforeach()
endif()
include(traces/story/words.cmake)
include(traces/view/assets.cmake)
include(simnet/package.cmake)

if(DRAWPROOF_LOTTERY)
  find_library(SODIUM_LIBRARY sodium REQUIRED)
  drawproof_library(websocket  system/rpc/websocket DEPS rpc)  # apart, because it is half of the time for compiling rpc
  drawproof_library(raft       system/raft    DEPS probe)
  drawproof_library(replica    system/replica DEPS raft store rpc ${XXHASH_LIBRARY})
  drawproof_library(bls        system/bls     DEPS OpenSSL::Crypto)
  drawproof_library(lottery    system/lottery
    ROOMS protocol rules ledger edge app worker controller backoffice auditor bank payments beacon machines page
          accounts web deployment simulated/client simulated/player simulated/staff
    DEPS replica traffic websocket script bls crypto bank ${XXHASH_LIBRARY} ${UTF8PROC_LIBRARY} OpenSSL::Crypto)
  include(system/lottery/page/page.cmake)
  drawproof_library(serve      system/serve   COLD ROOMS backup house watch DEPS real lottery input ${SODIUM_LIBRARY})
  drawproof_library(properties properties/lottery
    ROOMS evidence sales draws replication traffic pages accounts monitors monitors/raft reference universe universe/garbled
      universe/mix
    DEPS lottery sim_env faults linearizability)
  set_source_files_properties(${PROJECT_SOURCE_DIR}/properties/lottery/evidence/catalogue.cc  # it only declares the classes
    PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  include(properties/scenarios.cmake)
  drawproof_library(purchases  properties/lottery/purchases DEPS model lottery sim_env)
  drawproof_add_library(lottery_cli STATIC)  # traces/lottery/commands.cmake has the rest
  drawproof_library(serve_commands system/serve/commands INTO lottery_cli DEPS serve CLI11::CLI11)
  drawproof_library(witness    traces/lottery/witness  INTO lottery_cli DEPS story properties)
  include(traces/lottery/commands.cmake)
  if(PROJECT_IS_TOP_LEVEL)
    target_compile_options(drawproof_bls PRIVATE $<$<CONFIG:Release>:-O2>)  # for its pairings
  endif()
endif()

include(traces/cli/cli.cmake)
if(PROJECT_IS_TOP_LEVEL AND NOT DRAWPROOF_SANITIZE)
  include(traces/cli/install.cmake)
endif()
if(DRAWPROOF_TESTS)
  find_package(rapidcheck REQUIRED)
  drawproof_library(generators properties/lottery/generators DEPS properties rapidcheck)
endif()
include(properties/bugs.cmake)
if(DRAWPROOF_TESTS)
  enable_testing()
  include(tests/tests.cmake)
endif()
