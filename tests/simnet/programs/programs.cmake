# Debian's interpreters and servers as guests. tests/simnet/programs/run unpacks them, and builds and runs the trials.
set(programs_folder ${PROJECT_BINARY_DIR}/programs)
file(GLOB programs_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/simnet/programs/*.cc)
add_executable(program_trials EXCLUDE_FROM_ALL ${programs_sources})
target_link_libraries(program_trials PRIVATE drawproof::guests drawproof::trial drawproof::linearizability)
target_compile_definitions(program_trials PRIVATE PROGRAMS_FOLDER="${programs_folder}"
  PROGRAMS_FILES="${PROJECT_SOURCE_DIR}/tests/simnet/programs/files")
drawproof_compile_quickly(program_trials)
set_target_properties(program_trials PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${programs_folder} OUTPUT_NAME trials)
