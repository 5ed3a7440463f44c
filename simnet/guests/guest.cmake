# drawproof_guest(NAME SOURCE... [LIBRARIES LIBRARY...]): an ordinary program, for guests::run(). Its sources need no
# change, and its file is $<TARGET_FILE:NAME>.
function(drawproof_guest name)
  cmake_parse_arguments(ARG "" "" "LIBRARIES" ${ARGN})
  add_executable(${name} ${ARG_UNPARSED_ARGUMENTS})
  target_link_libraries(${name} PRIVATE ${ARG_LIBRARIES})
  set_target_properties(${name} PROPERTIES SUFFIX ".guest" UNITY_BUILD OFF)
endfunction()
