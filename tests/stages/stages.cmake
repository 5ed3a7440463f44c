# A CTest for each stage of table.txt, with the name stage.NAME and its tier as a label. The stages work in build/release,
# and take hours, so they are tests only there, and only for `ctest -C Stages`.
set(table ${CMAKE_CURRENT_LIST_DIR}/table.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${table})
file(READ ${table} rows)
string(REGEX MATCHALL "\n[a-z]+ +[a-z_]+ +[0-9]+ +[a-z,-]+" rows "${rows}")
if(NOT PROJECT_BINARY_DIR STREQUAL ${PROJECT_SOURCE_DIR}/build/release)
  return()
endif()

add_test(NAME stage_packages CONFIGURATIONS Stages
  COMMAND ${PROJECT_SOURCE_DIR}/tests/simnet/programs/packages ${PROJECT_BINARY_DIR})
set_tests_properties(stage_packages PROPERTIES FIXTURES_SETUP guest_packages RESOURCE_LOCK build COST 100000)

foreach(row ${rows})
  string(REGEX MATCHALL "[^ \n]+" columns "${row}")
  list(POP_FRONT columns tier name minutes locks)
  # Real servers have deadlines in wall time, and a simulation does not mind waiting for a processor.
  set(priority nice)
  if(locks MATCHES servers)
    set(priority "")
  endif()
  add_test(NAME stage.${name} CONFIGURATIONS Stages COMMAND ${priority} ${CMAKE_CURRENT_LIST_DIR}/run ${name})
  set(labels ${tier})
  if(minutes GREATER 10)
    list(APPEND labels long)
  endif()
  set_tests_properties(stage.${name} PROPERTIES LABELS "${labels}" COST ${minutes}000 SKIP_RETURN_CODE 77)
  if(NOT locks STREQUAL -)
    string(REPLACE , ";" locks ${locks})
    set_tests_properties(stage.${name} PROPERTIES RESOURCE_LOCK "${locks}")
  endif()
  if(tier STREQUAL merge)
    set_tests_properties(stage.${name} PROPERTIES TIMEOUT 2400)
  endif()
endforeach()
set_tests_properties(stage.example_shop stage.programs stage.compose stage.timeline
  PROPERTIES FIXTURES_REQUIRED guest_packages)
