file(GLOB release_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/release/*.cc)
add_executable(release ${release_sources})
target_link_libraries(release PRIVATE guests trial)
target_compile_definitions(release PRIVATE DRAWPROOF_PROGRAM="$<TARGET_FILE:drawproof>"
  DRAWPROOF_UNIT="${PROJECT_SOURCE_DIR}/system/serve/cluster/drawproof@.service")
add_dependencies(release drawproof)
add_custom_target(release_campaign COMMAND release run --seeds 1..500 USES_TERMINAL)
