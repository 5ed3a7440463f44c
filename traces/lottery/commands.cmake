# The lottery's commands. They are a library, which the program with the planted bugs and the property tests link too.
file(GLOB lottery_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/traces/lottery/*.cc)
file(GLOB aim_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/traces/lottery/aim/*.cc)
file(GLOB bugs_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/traces/lottery/bugs/*.cc)
file(GLOB operators_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/traces/lottery/operators/*.cc)
file(GLOB prove_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/traces/lottery/prove/*.cc)
file(GLOB trail_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/traces/lottery/trail/*.cc)
target_sources(drawproof_lottery_cli PRIVATE ${lottery_sources} ${aim_sources} ${bugs_sources} ${operators_sources} ${prove_sources}
  ${trail_sources})
drawproof_words(lottery_cli traces/lottery/witness/words.js traces/lottery/witness/narration.h witness::words_script)
drawproof_link(drawproof_lottery_cli PUBLIC aim commands exhaustive purchases cli)  # cli: for traces/version.h
drawproof_compile_quickly(drawproof_lottery_cli)
