# Planted bugs: one program per entry of properties/bugs.json.
#
# A bug is a text replacement in one .cc file of a library, or in the page's script, which is
# compiled in. The mutated copy is written into the build tree, compiled, and linked ahead of the
# static libraries: it defines every symbol of the original, so the linker never pulls the original
# out of its archive. Production code holds no switch.
#
# Editing the catalogue or a mutated source configures again. A search text that
# is not found exactly once stops the configuration: a bug that no longer applies
# must not pass as one that was caught.
#
# Every expansion of file text below is quoted: `;` and `[` in C++ are list
# syntax to CMake.

set(BUG_CATALOGUE ${PROJECT_SOURCE_DIR}/properties/bugs.json CACHE FILEPATH
  "Planted bugs to build a program for")
# Generated bugs, for which the target `mutants` builds programs in mutants/. Each one can also be
# linked with the unit tests of its folder: target tests-<id>.
set(MUTANT_CATALOGUE "" CACHE FILEPATH "A catalogue by `drawproof bugs --generate`")

# Sets `out` to the text of `file` with the only occurrence of `search` replaced.
function(drawproof_mutate out id file search replace)
  file(READ "${PROJECT_SOURCE_DIR}/${file}" text)
  if("${search}" STREQUAL "")
    message(FATAL_ERROR "planted bug ${id}: the search text is empty")
  endif()
  string(FIND "${text}" "${search}" first)
  string(FIND "${text}" "${search}" last REVERSE)
  if(first EQUAL -1)
    message(FATAL_ERROR "planted bug ${id}: its search text does not occur in ${file}")
  endif()
  if(NOT first EQUAL last)
    message(FATAL_ERROR "planted bug ${id}: its search text occurs more than once in ${file}")
  endif()
  string(REPLACE "${search}" "${replace}" mutated "${text}")
  if("${mutated}" STREQUAL "${text}")
    message(FATAL_ERROR "planted bug ${id}: the replacement changes nothing in ${file}")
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

# `group`: the target that builds the program, and the folder for it.
function(drawproof_bug group id file search replace)
  if(NOT id MATCHES "^[A-Za-z0-9_-]+$")
    message(FATAL_ERROR "planted bug '${id}': an id is letters, digits, - and _")
  endif()
  if(NOT file MATCHES "^system/.*\\.cc$" AND NOT file STREQUAL "system/lottery/page/page_model.js")
    message(FATAL_ERROR
      "planted bug ${id}: ${file} is not a .cc file of system/, nor the page's script. A mutated header "
      "would need every user of it compiled again, and sources elsewhere are compiled several at once")
  endif()
  if(NOT EXISTS "${PROJECT_SOURCE_DIR}/${file}")
    message(FATAL_ERROR "planted bug ${id}: there is no file ${file}")
  endif()
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/${file}")

  drawproof_mutate(mutated "${id}" "${file}" "${search}" "${replace}")
  get_filename_component(name "${file}" NAME)
  if(name STREQUAL "page_model.js")
    drawproof_page_text(mutated page_model "${mutated}")
    set(name page_model.cc)
    if(group STREQUAL mutants)
      # Only the simulated browsers run it. If the servers sent it, too, every digest would differ.
      string(CONCAT mutated "#include \"system/lottery/page/assets.h\"\n#define page_model mutated_page_model\n"
        "${mutated}" "#include \"system/lottery/client/page.cc\"\n")
    endif()
  endif()
  set(programs "${PROJECT_BINARY_DIR}/${group}")
  set(source "${programs}/${id}/${name}")
  drawproof_write_if_different("${source}" "${mutated}")
  # What a mutation leaves unused is no error.
  set_source_files_properties("${source}" PROPERTIES COMPILE_OPTIONS "-w")

  add_executable(drawproof-${id} EXCLUDE_FROM_ALL
    "${source}" $<TARGET_OBJECTS:drawproof_cli_objects>)
  target_link_libraries(drawproof-${id} PRIVATE drawproof_cli_objects)
  # Without debug information it links much faster. Its stacks still name the functions.
  target_link_options(drawproof-${id} PRIVATE -Wl,--strip-debug)
  drawproof_common_headers(drawproof-${id})
  set_target_properties(drawproof-${id} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${programs}"
    UNITY_BUILD OFF)
  add_dependencies(${group} drawproof-${id})
  if(group STREQUAL mutants)
    string(REGEX REPLACE "^system/([a-z]+)/.*" "tests_\\1" tests "${file}")
    add_executable(tests-${id} EXCLUDE_FROM_ALL "${source}" $<TARGET_OBJECTS:${tests}>)
    target_link_libraries(tests-${id} PRIVATE $<TARGET_PROPERTY:${tests},LINK_LIBRARIES>)
    set_target_properties(tests-${id} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${programs}"
      UNITY_BUILD OFF)
  endif()
endfunction()

function(drawproof_bugs group catalogue)
  add_custom_target(${group})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${catalogue}")
  file(READ "${catalogue}" json)
  string(JSON version GET "${json}" version)
  if(NOT version EQUAL 1)
    message(FATAL_ERROR "${catalogue}: version ${version} is not 1")
  endif()
  string(JSON count LENGTH "${json}" bugs)
  set(ids "")
  set(index 0)
  while(index LESS count)
    foreach(member id file search replace)
      string(JSON ${member} GET "${json}" bugs ${index} ${member})
    endforeach()
    if("${id}" IN_LIST ids)
      message(FATAL_ERROR "${catalogue}: two planted bugs are called ${id}")
    endif()
    list(APPEND ids "${id}")
    drawproof_bug(${group} "${id}" "${file}" "${search}" "${replace}")
    math(EXPR index "${index} + 1")
  endwhile()
endfunction()

if(TARGET drawproof AND EXISTS "${BUG_CATALOGUE}")
  drawproof_bugs(bugs "${BUG_CATALOGUE}")
endif()
if(TARGET drawproof AND EXISTS "${MUTANT_CATALOGUE}")
  drawproof_bugs(mutants "${MUTANT_CATALOGUE}")
endif()
