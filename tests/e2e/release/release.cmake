file(GLOB release_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/e2e/release/*.cc)
list(FILTER release_sources EXCLUDE REGEX "/main[.]cc$")
add_library(release_machines OBJECT ${release_sources})
target_link_libraries(release_machines PUBLIC drawproof::guests drawproof::trial)
target_compile_definitions(release_machines PUBLIC DRAWPROOF_PROGRAM="$<TARGET_FILE:drawproof>"
  DRAWPROOF_UNIT="${PROJECT_SOURCE_DIR}/system/serve/cluster/drawproof@.service")
add_executable(release ${PROJECT_SOURCE_DIR}/tests/e2e/release/main.cc)
target_link_libraries(release PRIVATE release_machines)
add_dependencies(release drawproof)
file(GLOB mishaps_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/e2e/release/mishaps/*.cc)
add_executable(mishaps ${mishaps_sources})
set_target_properties(mishaps PROPERTIES UNITY_BUILD ON)
target_link_libraries(mishaps PRIVATE release_machines drawproof_lottery drawproof_sim_env)
add_dependencies(mishaps drawproof)
add_custom_target(release_campaign COMMAND release run --seeds 1..500 USES_TERMINAL)
file(GLOB release_traces CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/e2e/release/traces/*.json)
set(upgrade ${CMAKE_COMMAND} -E env DRAWPROOF_EARLIER=${PROJECT_BINARY_DIR}/earlier/a46c9072/drawproof)
foreach(trace IN LISTS release_traces)
  list(APPEND upgrade_replays COMMAND ${upgrade} $<TARGET_FILE:release> replay --quiet ${trace})
endforeach()
add_custom_target(upgrade_campaign
  COMMAND ${PROJECT_SOURCE_DIR}/tests/e2e/release/earlier ${PROJECT_BINARY_DIR}
  ${upgrade_replays}
  COMMAND ${upgrade} $<TARGET_FILE:release> run --seeds 1..500
  COMMAND ${upgrade} DRAWPROOF_NO_FAULTS=1 $<TARGET_FILE:release> run --seeds 1..20
  USES_TERMINAL)
add_dependencies(upgrade_campaign release)
if(DRAWPROOF_BUGS)
  drawproof_bugs(release_bugs ${PROJECT_SOURCE_DIR}/tests/e2e/release/bugs.json)
endif()
