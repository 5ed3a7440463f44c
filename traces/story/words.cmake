# Compiles a script into `target` as `function`, which `header` declares, so that the program needs no other files at run
# time. The text must not contain the end mark of the string literal.
function(drawproof_words target file header function)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${file})
  file(READ ${PROJECT_SOURCE_DIR}/${file} text)
  string(FIND "${text}" ")words\"" end)
  if(NOT end EQUAL -1)
    message(FATAL_ERROR "${file} holds the end of a string literal")
  endif()
  string(MAKE_C_IDENTIFIER ${file} name)
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/generated/${name}.cc @ONLY CONTENT
"#include \"@header@\"

std::string_view @function@() {
  return R\"words(@text@)words\";
}
")
  target_sources(drawproof_${target} PRIVATE ${PROJECT_BINARY_DIR}/generated/${name}.cc)
endfunction()

drawproof_words(tools traces/story/words.js traces/story/words.h story::words_script)
