# Generated bugs (tests/mutants): the target `mutants` builds a program mutants/drawproof-<id> for each entry of
# MUTANT_CATALOGUE, and the target tests-<id> links one with the unit tests of its folder. Unlike planted bugs
# they cannot share a program, because some do not compile. The changed copy of a source is linked ahead of the
# library with the original.
#
# Every expansion of file text below is quoted: `;` and `[` in C++ are list syntax to CMake.

# Sets `out` to the text of `file` with the only occurrence of `search` replaced.
function(drawproof_mutate out id file search replace)
  file(READ "${PROJECT_SOURCE_DIR}/${file}" text)
  if("${search}" STREQUAL "")
    message(FATAL_ERROR "mutant ${id}: the search text is empty")
  endif()
  string(FIND "${text}" "${search}" first)
  string(FIND "${text}" "${search}" last REVERSE)
  if(first EQUAL -1)
    message(FATAL_ERROR "mutant ${id}: its search text does not occur in ${file}")
  endif()
  if(NOT first EQUAL last)
    message(FATAL_ERROR "mutant ${id}: its search text occurs more than once in ${file}")
  endif()
  string(REPLACE "${search}" "${replace}" mutated "${text}")
  if("${mutated}" STREQUAL "${text}")
    message(FATAL_ERROR "mutant ${id}: the replacement changes nothing in ${file}")
  endif()
  set(${out} "${mutated}" PARENT_SCOPE)
endfunction()

# Leaves the time stamp of a file alone whose content is already right.
function(drawproof_write_if_different path text)
  if(EXISTS "${path}")
    file(READ "${path}" present)
    if("${present}" STREQUAL "${text}")
      return()
    endif()
  endif()
  file(WRITE "${path}" "${text}")
endfunction()

function(drawproof_mutant id file search replace)
  drawproof_check_bug("${id}" "${file}")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/${file}")
  drawproof_mutate(mutated "${id}" "${file}" "${search}" "${replace}")
  get_filename_component(name "${file}" NAME)
  if(name STREQUAL "page_model.js")
    drawproof_page_text(mutated page_model "${mutated}")
    set(name page_model.cc)
    # Only the simulated browsers run it. If the servers sent it, too, every digest would differ.
    string(CONCAT mutated "#include \"system/lottery/page/assets.h\"\n#define page_model mutated_page_model\n"
      "${mutated}" "#include \"system/lottery/client/page.cc\"\n")
  endif()
  set(programs "${PROJECT_BINARY_DIR}/mutants")
  set(source "${programs}/${id}/${name}")
  drawproof_write_if_different("${source}" "${mutated}")
  # What a mutation leaves unused is no error.
  set_source_files_properties("${source}" PROPERTIES COMPILE_OPTIONS "-w")

  add_executable(drawproof-${id} EXCLUDE_FROM_ALL "${source}")
  target_link_libraries(drawproof-${id} PRIVATE drawproof_main)
  drawproof_common_headers(drawproof-${id})
  add_dependencies(mutants drawproof-${id})
  string(REGEX REPLACE "^system/([a-z]+)/.*" "tests_\\1" tests "${file}")
  add_executable(tests-${id} EXCLUDE_FROM_ALL "${source}" $<TARGET_OBJECTS:${tests}>)
  target_link_libraries(tests-${id} PRIVATE $<TARGET_PROPERTY:${tests},LINK_LIBRARIES>)
  set_target_properties(drawproof-${id} tests-${id} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${programs}" UNITY_BUILD OFF)
endfunction()

add_custom_target(mutants)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${MUTANT_CATALOGUE}")
file(READ "${MUTANT_CATALOGUE}" json)
string(JSON count LENGTH "${json}" bugs)
set(index 0)
while(index LESS count)
  foreach(member id file search replace)
    string(JSON ${member} GET "${json}" bugs ${index} ${member})
  endforeach()
  drawproof_mutant("${id}" "${file}" "${search}" "${replace}")
  math(EXPR index "${index} + 1")
endwhile()
