file(GLOB release_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/release/*.cc)
add_executable(release ${release_sources})
target_link_libraries(release PRIVATE drawproof::guests drawproof::trial)
target_compile_definitions(release PRIVATE DRAWPROOF_PROGRAM="$<TARGET_FILE:drawproof>"
  DRAWPROOF_UNIT="${PROJECT_SOURCE_DIR}/system/serve/cluster/drawproof@.service")
add_dependencies(release drawproof)
add_custom_target(release_campaign COMMAND release run --seeds 1..500 USES_TERMINAL)
file(GLOB release_traces CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/release/traces/*.json)
set(upgrade ${CMAKE_COMMAND} -E env DRAWPROOF_EARLIER=${PROJECT_BINARY_DIR}/earlier/9597489/drawproof)
foreach(trace IN LISTS release_traces)
  list(APPEND upgrade_replays COMMAND ${upgrade} $<TARGET_FILE:release> replay --quiet ${trace})
endforeach()
add_custom_target(upgrade_campaign
  COMMAND ${PROJECT_SOURCE_DIR}/tests/release/earlier ${PROJECT_BINARY_DIR}
  ${upgrade_replays}
  COMMAND ${upgrade} $<TARGET_FILE:release> run --seeds 1..500
  COMMAND ${upgrade} DRAWPROOF_NO_FAULTS=1 $<TARGET_FILE:release> run --seeds 1..20
  USES_TERMINAL)
add_dependencies(upgrade_campaign release)
if(DRAWPROOF_BUGS)
  drawproof_bugs(release_bugs ${PROJECT_SOURCE_DIR}/tests/release/bugs.json)
endif()
