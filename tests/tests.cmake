# Decisions:
# - `toolchain` is compiled with AddressSanitizer in every g++ build, with its own copy of Asio,
#   because it looks for memory that is freed wrongly.
# - Commands, reports and tests are compiled with -Og. With g++ 12 that takes a quarter less time
#   than -O1, and a little less than -O0. Large units instantiate each template once. `extern
#   template` does not stop g++ from instantiating inline members, so the JSON parser stands behind
#   `rpc::parse()`.
#
# Limits:
# - The presets `release`, `clang` and `asan` compile sources in batches (system/batches.cmake), each of
#   which takes up to 3 GB of memory. Names in unnamed namespaces must therefore differ within a
#   library. Most read the headers of Asio and others from a precompiled one, so a missing include
#   may be found only by tests/compile_alone. `release` has no line numbers in its stacks.
# - The sanitizers run at -O0, which is too slow for the tests whose label begins with `slow`. Of those
#   they run only the damaged traces.
find_package(GTest REQUIRED)
include(GoogleTest)

# These get the label `slow_unit`, and tests/check leaves them out. Add a new test if it takes two to five seconds.
string(JOIN ":" slow_tests Money.* Audit.* Backups.* Campaigns.FindingsAreMadeSmall Examination.*
  Examples.* ExcusesOfUniverses.* ExitCode.ASafetyViolation* House.* Interrupt.* KnownFindings.* PlantedBugs.The*
  PowerCuts.TruncateWithFull* Released.*Lottery* Shrink.* ShrinkCommand.* Storm.* TraceMutations.*
  WhatIf.* Debugger.GoesFrom* Resumed.Runs* Reductions.* SampledEvents.*
  LotterySearch.AFork* TrialSearch.* Durability.* Kernel.Interrupts* Kernel.TellsTheSameFacts* Secrets.NoOutput* Verdict.ARunThatHangs*
  Snapshots.ChangeNoDigest Snapshots.Sigterm* Snapshots.NoFaultHides* Orders.A* Orders.Each* Orders.Patterns* Orders.Requests* Races.* RowChecks.AQuantity* RowChecks.ARefusal*
  Lamp.* KeptLock.* ProofScope.* ShopRun.Replay* StoredTraces.* Provider.CallsUnderTls* TestTemplates.AnExit*)

# The slowest get the label `slow_nightly` instead, and tests/all leaves them out too.
set(slowest_list ${PROJECT_SOURCE_DIR}/tests/slowest_tests.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${slowest_list})
file(STRINGS ${slowest_list} nightly_tests REGEX "^[^#]")
list(JOIN nightly_tests ":" nightly_tests)

# These measure a real sleep, so no other test may compete with them for the processor.
set(timed_tests Real*.SleepTakesTheTimeAsked)

# TIMEOUT: many times what the longest takes, so that only one that hangs is ended and named.
function(drawproof_discover target filter)
  gtest_discover_tests(${target} DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 60 TEST_FILTER ${filter}
    PROPERTIES TIMEOUT 900 ${ARGN})
endfunction()

add_library(test_directories STATIC ${PROJECT_SOURCE_DIR}/tests/support/directories.cc)
target_compile_definitions(test_directories
  PRIVATE DRAWPROOF_SOURCE_DIR="${PROJECT_SOURCE_DIR}" DRAWPROOF_BINARY_DIR="${PROJECT_BINARY_DIR}")

# One program, tests_<last name>, per folder of tests and its ROOMS. Every case is a CTest of label `unit`.
function(drawproof_tests path)
  cmake_parse_arguments(ARG "" "" "DEPS;ROOMS" ${ARGN})
  cmake_path(GET path FILENAME folder)
  list(TRANSFORM ARG_ROOMS REPLACE ".+" "${PROJECT_SOURCE_DIR}/tests/${path}/\\0/*.cc")
  file(GLOB sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/${path}/*.cc ${ARG_ROOMS})
  list(REMOVE_ITEM sources ${generated_universe_sources})
  add_executable(tests_${folder} ${sources})
  drawproof_link(tests_${folder} PRIVATE ${ARG_DEPS} test_directories GTest::gtest_main rapidcheck)
  drawproof_optimised_first(tests_${folder} ${ARG_DEPS})
  if(folder STREQUAL toolchain)  # which is about what the compiler makes of -O2
    target_compile_options(tests_${folder} PRIVATE $<$<CONFIG:Release>:-O2>)
  else()
    drawproof_compile_quickly(tests_${folder})
  endif()
  if(folder STREQUAL env AND DRAWPROOF_UNITY)
    target_precompile_headers(tests_env PRIVATE <gtest/gtest.h> ${drawproof_common_header_list})
  elseif(DRAWPROOF_UNITY AND NOT folder MATCHES "^(probe|input|bls|script|raft|tidy|guests|toolchain|money)$")
    # The others lack Asio's definitions, or must not wait for tests_env.
    target_precompile_headers(tests_${folder} REUSE_FROM tests_env)
  endif()
  # The cases that RapidCheck draws are the same in every run; tests/property_seeds draws others.
  drawproof_discover(tests_${folder} "-GeneratedUniverse.*:${slow_tests}:${nightly_tests}:${timed_tests}"
    LABELS unit ENVIRONMENT "RC_PARAMS=seed=1")
  drawproof_discover(tests_${folder} "${slow_tests}-${nightly_tests}" LABELS slow_unit COST 100
    ENVIRONMENT "RC_PARAMS=seed=1")
  drawproof_discover(tests_${folder} "${nightly_tests}" LABELS slow_nightly COST 200 ENVIRONMENT "RC_PARAMS=seed=1")
endfunction()

# The properties of generated universes. They are a part of tests_properties, and with the planted bugs the
# programs bugs/property_tests-<id>.
set(generated_universe_sources ${PROJECT_SOURCE_DIR}/tests/properties/generated_universe_test.cc
  ${PROJECT_SOURCE_DIR}/tests/properties/exploration.cc)
add_library(generated_universe OBJECT ${generated_universe_sources})
drawproof_link(generated_universe PUBLIC generators lottery_cli GTest::gtest_main)
drawproof_common_headers(generated_universe)
if(DRAWPROOF_BUGS)
  drawproof_program_with_bugs(bugs property_tests generated_universe)
endif()

# The step-by-step tests of the lottery. With the planted bugs they are the programs bugs/tests_money-<id>.
file(GLOB driver_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/driver/*.cc)
add_library(driver STATIC ${driver_sources})
drawproof_link(driver PUBLIC generators lottery_cli GTest::gtest_main)
drawproof_compile_quickly(driver)
drawproof_common_headers(driver)

drawproof_tests(system/probe DEPS probe)
drawproof_tests(system/input DEPS input)
drawproof_tests(system/bls DEPS bls Boost::headers)
drawproof_tests(system/env DEPS sim_env real)
drawproof_discover(tests_env ${timed_tests} LABELS unit RUN_SERIAL ON)
drawproof_tests(system/script DEPS script)
drawproof_tests(system/store DEPS store simnet)
drawproof_tests(system/rpc DEPS rpc websocket sim_env)
drawproof_tests(system/traffic DEPS traffic sim_env)
drawproof_tests(system/raft DEPS raft)
drawproof_tests(system/replica DEPS replica sim_env faults)
drawproof_tests(system/lottery ROOMS * DEPS lottery sim_env)
drawproof_tests(system/serve DEPS serve properties)
drawproof_tests(simnet DEPS simnet)
drawproof_tests(simnet/net DEPS simnet)
if(NOT DRAWPROOF_SANITIZE AND CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)  # guests run nowhere else
  drawproof_tests(simnet/guests DEPS guests trial)
endif()
if(TARGET tests_guests)
  include(simnet/guests/examples/examples.cmake)
  file(GLOB facts_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/simnet/facts/*.cc)
  drawproof_guest(facts ${facts_sources})
  set_target_properties(facts PROPERTIES UNITY_BUILD ${DRAWPROOF_UNITY})
  add_executable(fixed_addresses)
  target_link_libraries(fixed_addresses PRIVATE situations_code -no-pie)
  add_dependencies(tests_guests facts fixed_addresses drawproof)
  add_executable(bench_guests EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/bench/guests/main.cc)
  target_link_libraries(bench_guests PRIVATE drawproof::guests)
  add_dependencies(bench_guests situations)
  include(tests/simnet/gallery/gallery.cmake)
  include(tests/simnet/subjects/subjects.cmake)
  include(tests/simnet/programs/programs.cmake)
  include(tests/e2e/release/release.cmake)
endif()
drawproof_tests(simnet/vfs DEPS simnet)
drawproof_tests(faults DEPS faults)
drawproof_tests(properties/linearizability DEPS linearizability simnet)
drawproof_tests(properties ROOMS checkers duties reference universe DEPS generators generated_universe)
# CTest starts a process for each test. These share their universes through a file, which lasts for one run.
set(outcomes ${PROJECT_BINARY_DIR}/generated_outcomes.txt)
add_test(NAME forget_generated_outcomes COMMAND ${CMAKE_COMMAND} -E rm -f ${outcomes})
set_tests_properties(forget_generated_outcomes PROPERTIES LABELS unit FIXTURES_SETUP outcomes COST 2000)
drawproof_discover(tests_properties "GeneratedUniverse.*" LABELS unit FIXTURES_REQUIRED outcomes
  RESOURCE_LOCK outcomes COST 1000 ENVIRONMENT DRAWPROOF_OUTCOMES=${outcomes})
drawproof_tests(money DEPS lottery_cli driver)
if(DRAWPROOF_BUGS)
  drawproof_program_with_bugs(bugs tests_money driver)
  target_sources(bugs_tests_money PRIVATE $<TARGET_OBJECTS:tests_money>)
  # For tests/money_bugs, which fills this file with the tests that the property test has printed.
  set(pasted_tests ${PROJECT_BINARY_DIR}/generated/pasted_tests.cc)
  if(NOT EXISTS ${pasted_tests})
    file(TOUCH ${pasted_tests})
  endif()
  add_executable(pasted_tests EXCLUDE_FROM_ALL ${pasted_tests})
  target_link_libraries(pasted_tests PRIVATE driver)
  drawproof_program_with_bugs(bugs pasted_tests driver)
  target_sources(bugs_pasted_tests PRIVATE $<TARGET_OBJECTS:pasted_tests>)
endif()
drawproof_tests(traces ROOMS prove DEPS lottery_cli witness terminal)
add_executable(seat EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/traces/exhaustive/examples/seat.cc)
target_link_libraries(seat PRIVATE drawproof::exhaustive)
add_dependencies(tests_traces seat)
drawproof_tests(simnet/calls DEPS calls)
drawproof_tests(properties/rows DEPS guest_rows)
drawproof_tests(traces/story DEPS witness)
drawproof_tests(traces/explain DEPS run_diff)
if(NOT DRAWPROOF_SANITIZE)  # guests do not run under it
  drawproof_tests(traces/compose DEPS compose)
endif()
if(TARGET tests_compose)
  target_sources(tests_compose PRIVATE ${PROJECT_SOURCE_DIR}/tests/traces/program.cc)
  add_executable(asserter ${PROJECT_SOURCE_DIR}/tests/traces/compose/guests/asserter.cc)
  add_executable(sharer ${PROJECT_SOURCE_DIR}/tests/traces/compose/guests/sharer.cc)
  add_dependencies(tests_compose asserter sharer drawproof)
endif()
drawproof_tests(traces/witness DEPS witness)
drawproof_tests(traces/exports DEPS exports witness)
drawproof_tests(traces/view DEPS view witness)
drawproof_tests(traces/search DEPS commands)
drawproof_tests(traces/trial DEPS trial)
if(TARGET lost_row)
  add_dependencies(tests_trial lost_row)
  add_dependencies(tests_traces lost_row)
endif()
# Need a browser and npm; say what is missing.
foreach(pages traces/view e2e/website)
  cmake_path(GET pages FILENAME name)
  add_custom_target(${name}_browser
    COMMAND ${PROJECT_SOURCE_DIR}/tests/${pages}/browser ${PROJECT_BINARY_DIR} USES_TERMINAL)
endforeach()
# What -DDRAWPROOF_LOTTERY=OFF makes of the same libraries.
add_executable(without_lottery ${PROJECT_SOURCE_DIR}/traces/cli/main/without_lottery.cc)
target_link_libraries(without_lottery PRIVATE drawproof::cli)
add_test(NAME preset_shop COMMAND ${PROJECT_SOURCE_DIR}/tests/preset_shop ${PROJECT_BINARY_DIR})
set_tests_properties(preset_shop PROPERTIES LABELS slow_nightly TIMEOUT 600)
add_dependencies(tests_traces drawproof without_lottery)
add_executable(shop_trial ${PROJECT_SOURCE_DIR}/tests/traces/trial/program/main.cc)
target_sources(shop_trial PRIVATE ${PROJECT_SOURCE_DIR}/tests/traces/trial/shop.cc)
target_link_libraries(shop_trial PRIVATE drawproof::trial)
drawproof_compile_quickly(shop_trial)
add_dependencies(tests_traces shop_trial)
if(DRAWPROOF_SANITIZE)
  target_compile_definitions(tests_traces PRIVATE DRAWPROOF_NO_GUESTS)
endif()
if(DRAWPROOF_BUGS)
  add_dependencies(tests_traces bugs_drawproof)
  # For tests/guards.
  drawproof_program_with_bugs(guards tests_lottery drawproof::lottery_cli drawproof::sim_env test_directories
    GTest::gtest_main rapidcheck)
  target_sources(guards_tests_lottery PRIVATE $<TARGET_OBJECTS:tests_lottery>)
endif()
drawproof_tests(traces/fuzz DEPS fuzz)
drawproof_tests(tidy DEPS probe nlohmann_json::nlohmann_json Boost::headers)
target_sources(tests_tidy PRIVATE ${PROJECT_SOURCE_DIR}/tests/switches/switches.cc)
target_sources(tests_tidy PRIVATE ${PROJECT_SOURCE_DIR}/tests/switches/switches_test.cc)
target_sources(tests_tidy PRIVATE ${PROJECT_SOURCE_DIR}/tests/switches/guards.cc)
target_sources(tests_tidy PRIVATE ${PROJECT_SOURCE_DIR}/tests/switches/guards_test.cc)
drawproof_tests(toolchain DEPS Boost::headers)
if(TARGET tests_toolchain AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # Without separately compiled Asio, so that the sanitizer sees all of it.
  target_compile_options(tests_toolchain PRIVATE -fsanitize=address)
  target_link_options(tests_toolchain PRIVATE -fsanitize=address)
endif()

add_test(NAME planted_bugs_mechanism
  COMMAND ${PROJECT_SOURCE_DIR}/tests/planted_bugs ${PROJECT_SOURCE_DIR}
          ${PROJECT_BINARY_DIR}/planted_bugs)
set_tests_properties(planted_bugs_mechanism PROPERTIES LABELS slow_nightly TIMEOUT 600)
add_test(NAME batches COMMAND ${PROJECT_SOURCE_DIR}/tests/batches ${PROJECT_BINARY_DIR})
set_tests_properties(batches PROPERTIES LABELS slow_nightly TIMEOUT 600 SKIP_RETURN_CODE 77)
include(tests/stages/stages.cmake)
add_test(NAME linters COMMAND ${PROJECT_SOURCE_DIR}/tests/linters/test)
set_tests_properties(linters PROPERTIES LABELS slow_nightly TIMEOUT 600 SKIP_RETURN_CODE 77)
if(NOT DRAWPROOF_SANITIZE)
  add_test(NAME man_page_and_completions COMMAND ${PROJECT_SOURCE_DIR}/tests/manual ${PROJECT_BINARY_DIR})
  set_tests_properties(man_page_and_completions PROPERTIES LABELS unit TIMEOUT 120 SKIP_RETURN_CODE 77)
endif()
if(TARGET drawproof)
  add_test(NAME determinism_between_processes
    COMMAND ${PROJECT_SOURCE_DIR}/tests/determinism $<TARGET_FILE:drawproof>
            ${PROJECT_BINARY_DIR}/determinism)
  # COST: the longest ones start first.
  set_tests_properties(determinism_between_processes PROPERTIES LABELS determinism TIMEOUT 900
    COST 500)
endif()

include(tests/simnet/subjects/libraft/libraft.cmake)

# Not part of `all`: benchmarks report, tests never time.
find_package(benchmark QUIET)
if(benchmark_FOUND)
  file(GLOB bench_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/bench/simnet/*.cc)
  add_executable(bench EXCLUDE_FROM_ALL ${bench_sources})
  target_link_libraries(bench PRIVATE drawproof::simnet benchmark::benchmark)
  set_target_properties(bench PROPERTIES UNITY_BUILD OFF)  # each workload as a user would compile it
endif()
file(GLOB bench_real_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/bench/real/*.cc)
add_executable(bench_real EXCLUDE_FROM_ALL ${bench_real_sources})
target_link_libraries(bench_real PRIVATE Boost::headers)
add_library(slow_disk MODULE EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/bench/real/slow_disk/slow_disk.cc)
add_library(wrong_clock MODULE ${PROJECT_SOURCE_DIR}/tests/e2e/reality/wrong_clock/wrong_clock.cc)
file(GLOB bench_ledger_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/bench/ledger/*.cc)
add_executable(bench_ledger EXCLUDE_FROM_ALL ${bench_ledger_sources})
target_link_libraries(bench_ledger PRIVATE drawproof::properties)
set_target_properties(bench_ledger PROPERTIES UNITY_BUILD OFF)
file(GLOB bench_years_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/bench/years/*.cc)
add_executable(bench_years EXCLUDE_FROM_ALL ${bench_years_sources})
target_link_libraries(bench_years PRIVATE drawproof::lottery drawproof::simnet)  # that has Beast
# The chart of docs/reference/measurements.md.
file(GLOB forecast_chart_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/bench/forecast_chart/*.cc)
add_executable(forecast_chart EXCLUDE_FROM_ALL ${forecast_chart_sources})
target_link_libraries(forecast_chart PRIVATE drawproof::lottery drawproof::simnet test_directories)
# Are drawn numbers random? Needs ent and dieharder.
file(GLOB randomness_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/system/randomness/*.cc)
add_executable(randomness_numbers EXCLUDE_FROM_ALL ${randomness_sources})
target_link_libraries(randomness_numbers PRIVATE drawproof::lottery)
add_custom_target(randomness
  COMMAND ${PROJECT_SOURCE_DIR}/tests/system/randomness/run $<TARGET_FILE:randomness_numbers> USES_TERMINAL)
# How small the failures of planted bugs become, and how fast: a table.
if(DRAWPROOF_BUGS)
  add_custom_target(shrink_bugs
    COMMAND ${PROJECT_SOURCE_DIR}/tests/shrink_bugs ${PROJECT_BINARY_DIR}/bugs
            ${PROJECT_BINARY_DIR}/shrink_bugs
    USES_TERMINAL)
  add_dependencies(shrink_bugs bugs)
endif()
if(EXISTS "${MUTANT_CATALOGUE}")
  include(tests/mutants.cmake)
endif()
