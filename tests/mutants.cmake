# Generated bugs (tests/mutants). The target mutants_drawproof builds mutants/drawproof-<id> for each entry of
# MUTANT_CATALOGUE, in the way of planted bugs; mutants_tests_<folder> does the same for the unit tests of a folder,
# and mutants_property_tests for the generated universes.
drawproof_bugs(mutants "${MUTANT_CATALOGUE}")
foreach(folder lottery raft replica rpc store traffic)
  drawproof_program_with_bugs(mutants tests_${folder} drawproof::lottery_cli drawproof::sim_env test_directories
    GTest::gtest_main rapidcheck)
  target_sources(mutants_tests_${folder} PRIVATE $<TARGET_OBJECTS:tests_${folder}>)
endforeach()
drawproof_program_with_bugs(mutants property_tests generated_universe)
