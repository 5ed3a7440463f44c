# `cmake --build BUILD --target lost_row`: a trial that fails. The tests run it too.
drawproof_guest(rows ${PROJECT_SOURCE_DIR}/simnet/guests/examples/rows.cc LIBRARIES SQLite::SQLite3)
add_executable(lost_row ${PROJECT_SOURCE_DIR}/traces/trial/examples/lost_row.cc)
target_link_libraries(lost_row PRIVATE drawproof::guests drawproof::trial)
target_compile_definitions(lost_row PRIVATE ROWS_GUEST="$<TARGET_FILE:rows>")
add_dependencies(lost_row rows)
set_target_properties(rows lost_row PROPERTIES EXCLUDE_FROM_ALL ON)
