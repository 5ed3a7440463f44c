# Planted bugs: one program for all entries of a catalogue. Production code holds no switch.
#
# A bug is a text replacement in one .cc file of system/, or in the page's script, which is compiled in.
# tests/switches writes copies of these sources with a switch for each bug, and stops the build if a bug
# does not apply: such a bug must not pass as one that was caught. The copies are linked ahead of the static
# libraries. They define every symbol of the originals, so the linker never takes those out of their archives.
# bugs/drawproof-<id> is a hard link to that program, which turns on the bug that its name ends in.
#
# The bugs of a catalogue with "invariants": false test the properties, so they go on past a broken invariant, unless
# DRAWPROOF_INVARIANTS is set in the environment.

set(BUG_CATALOGUE ${PROJECT_SOURCE_DIR}/properties/bugs.json CACHE FILEPATH "Planted bugs to build")
set(MUTANT_CATALOGUE "" CACHE FILEPATH "A catalogue by `drawproof bugs --generate`")

# Sets `out` to this member of each entry. string(JSON) would parse the whole catalogue for each of them.
function(drawproof_catalogue_column out catalogue member)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${catalogue}")
  file(READ "${catalogue}" json)
  string(REGEX MATCHALL "\"${member}\"[ \t\r\n]*:[ \t\r\n]*\"[^\"]*\"" values "${json}")
  list(TRANSFORM values REPLACE "^.*\"([^\"]*)\"$" "\\1")
  set(${out} "${values}" PARENT_SCOPE)
endfunction()

# Sets `out` to the source that is compiled for this `file` of a catalogue.
function(drawproof_source_of out file)
  if(file STREQUAL "system/lottery/page/page_model.js")
    set(${out} ${PROJECT_BINARY_DIR}/generated/page_model.cc PARENT_SCOPE)
  else()
    set(${out} ${PROJECT_SOURCE_DIR}/${file} PARENT_SCOPE)
  endif()
endfunction()

function(drawproof_check_bug id file)
  if(NOT id MATCHES "^[A-Za-z0-9_-]+$")
    message(FATAL_ERROR "planted bug '${id}': an id is letters, digits, - and _")
  endif()
  if(NOT file MATCHES "^system/.*\\.cc$" AND NOT file STREQUAL "system/lottery/page/page_model.js")
    message(FATAL_ERROR "planted bug ${id}: ${file} is not a .cc file of system/, nor the page's script. "
      "A changed header would need every user of it compiled again")
  endif()
  if(NOT EXISTS "${PROJECT_SOURCE_DIR}/${file}")
    message(FATAL_ERROR "planted bug ${id}: there is no file ${file}")
  endif()
endfunction()

# Sources that are compiled together can only be replaced together. So in the two large libraries those with
# planted bugs get batches of their own. A build without bugs has the same batches, and so the same objects.
function(drawproof_divide_system libraries)
  drawproof_catalogue_column(files "${BUG_CATALOGUE}" file)
  set(planted "")
  foreach(file ${files})
    drawproof_source_of(source ${file})
    list(APPEND planted ${source})
  endforeach()
  foreach(library ${libraries})
    get_target_property(sources ${library} SOURCES)
    if(library MATCHES "_(lottery|rpc)$")
      set(without_bugs ${sources})
      list(REMOVE_ITEM without_bugs ${planted})
      list(REMOVE_ITEM sources ${without_bugs})
      drawproof_divide_into_batches(${without_bugs})
    endif()
    drawproof_divide_into_batches(${sources})
  endforeach()
endfunction()

# The library `group`_sources: the copies with switches, and what is compiled together with their originals.
function(drawproof_switched_sources group catalogue ids files)
  set(folder ${PROJECT_BINARY_DIR}/${group}/sources)
  list(REMOVE_DUPLICATES files)
  foreach(file ${files})
    drawproof_source_of(original ${file})
    string(REGEX REPLACE "[.]js$" ".js.cc" copy ${folder}/${file})
    list(APPEND originals ${original})
    list(APPEND copies ${copy})
    list(APPEND pairs ${file}=${original})
    get_source_file_property(batch ${original} UNITY_GROUP)
    if(batch)
      set_source_files_properties(${copy} PROPERTIES UNITY_GROUP ${batch})
      get_property(together DIRECTORY PROPERTY DRAWPROOF_BATCH_${batch})
      list(APPEND neighbours ${together})
    else()
      set_source_files_properties(${copy} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    endif()
  endforeach()
  list(REMOVE_DUPLICATES neighbours)
  list(REMOVE_ITEM neighbours ${originals})
  add_custom_command(OUTPUT ${folder}/written BYPRODUCTS ${copies}
    DEPENDS drawproof_add_switches ${catalogue} ${originals}
    COMMAND drawproof_add_switches ${catalogue} ${folder} ${pairs}
    COMMAND ${CMAKE_COMMAND} -E touch ${folder}/written
    COMMENT "Adding the switches of ${group}" VERBATIM)

  add_library(${group}_sources OBJECT EXCLUDE_FROM_ALL ${copies} ${neighbours} ${folder}/written)
  target_link_libraries(${group}_sources PRIVATE drawproof::asio)
  target_compile_options(${group}_sources PRIVATE -w)  # what a bug leaves unused is no error
  drawproof_common_headers(${group}_sources)

  list(JOIN ids "\",\"" quoted)
  add_library(${group}_switch OBJECT EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/switches/bug_is_on.cc)
  target_compile_definitions(${group}_switch PRIVATE "DRAWPROOF_BUG_IDS=\"${quoted}\"")
  file(READ "${catalogue}" json)
  if(json MATCHES "\"invariants\"[ \t\r\n]*:[ \t\r\n]*false")
    target_compile_definitions(${group}_switch PRIVATE DRAWPROOF_PAST_INVARIANTS)
  endif()
endfunction()

# The target `group`_`name`: the program `name` with the bugs of the group, as `group`/`name`-<id> for each of
# them. The further arguments are what the program links.
function(drawproof_program_with_bugs group name)
  get_target_property(ids ${group} DRAWPROOF_IDS)
  set(folder ${PROJECT_BINARY_DIR}/${group})
  add_executable(${group}_${name} EXCLUDE_FROM_ALL)
  target_link_libraries(${group}_${name} PRIVATE ${group}_sources ${group}_switch ${ARGN})
  drawproof_optimised_first(${group}_${name} lottery_cli)
  set_target_properties(${group}_${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${folder} OUTPUT_NAME ${name}.all)
  add_custom_command(TARGET ${group}_${name} POST_BUILD WORKING_DIRECTORY ${folder} VERBATIM
    COMMAND sh -c "rm -f $0-*; for id; do ln $0.all $0-$id || exit; done" ${name} ${ids})
  add_dependencies(${group} ${group}_${name})
endfunction()

# `group`: the target that builds the programs, and the folder for them.
function(drawproof_bugs group catalogue)
  drawproof_catalogue_column(ids "${catalogue}" id)
  drawproof_catalogue_column(files "${catalogue}" file)
  file(READ "${catalogue}" json)
  string(JSON version GET "${json}" version)
  if(NOT version EQUAL 1)
    message(FATAL_ERROR "${catalogue}: version ${version} is not 1")
  endif()
  add_custom_target(${group})
  set_target_properties(${group} PROPERTIES DRAWPROOF_IDS "${ids}")
  foreach(id file IN ZIP_LISTS ids files)
    drawproof_check_bug("${id}" "${file}")
    if(TARGET drawproof-${id})
      message(FATAL_ERROR "${catalogue}: two planted bugs are called ${id}")
    endif()
    add_custom_target(drawproof-${id})
    add_dependencies(drawproof-${id} ${group}_drawproof)
  endforeach()
  drawproof_switched_sources(${group} "${catalogue}" "${ids}" "${files}")
  drawproof_program_with_bugs(${group} drawproof drawproof_main)
endfunction()

get_property(system_libraries DIRECTORY PROPERTY DRAWPROOF_SYSTEM_LIBRARIES)
if(DRAWPROOF_UNITY)
  drawproof_divide_system("${system_libraries}")
endif()
if(DRAWPROOF_BUGS)
  add_executable(drawproof_add_switches EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/switches/main.cc)
  target_sources(drawproof_add_switches PRIVATE ${PROJECT_SOURCE_DIR}/tests/switches/switches.cc)
  target_sources(drawproof_add_switches PRIVATE ${PROJECT_SOURCE_DIR}/tests/switches/guards.cc)
  target_sources(drawproof_add_switches PRIVATE ${PROJECT_SOURCE_DIR}/tests/tidy/code_only.cc)
  target_compile_options(drawproof_add_switches PRIVATE -O0)
  drawproof_bugs(bugs "${BUG_CATALOGUE}")
  drawproof_bugs(guards ${PROJECT_SOURCE_DIR}/properties/guards.json)  # for tests/guards
endif()
