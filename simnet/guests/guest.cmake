# drawproof_guest(NAME [MODULE] SOURCE... [LIBRARIES LIBRARY...]): a program with a main(), for
# guests::run(). Its sources need no change, and its file is $<TARGET_FILE:NAME>. It is an ordinary
# program, which also runs for real. With MODULE, and on other processors than x86-64, it is a library that
# is loaded into the simulating process (docs/reference/guests.md, "Modules").
function(drawproof_guest name)
  cmake_parse_arguments(ARG "MODULE" "" "LIBRARIES" ${ARGN})
  if(ARG_MODULE OR NOT CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
    add_library(${name} MODULE ${ARG_UNPARSED_ARGUMENTS})
    # Everything but main() is hidden, so that programs with classes of the same name do not meet.
    file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/guest.version
      CONTENT "{ global: main; local: *; };\n")
    target_link_options(${name} PRIVATE
      -Wl,--version-script=${CMAKE_CURRENT_BINARY_DIR}/guest.version)
  else()
    add_executable(${name} ${ARG_UNPARSED_ARGUMENTS})
  endif()
  target_link_libraries(${name} PRIVATE ${ARG_LIBRARIES})
  set_target_properties(${name} PROPERTIES PREFIX "" SUFFIX ".guest" UNITY_BUILD OFF)
endfunction()
