# Compiles words.js into the library, so that the program needs no other files at run time. The text
# must not contain the end mark of the string literal.
set(words ${PROJECT_SOURCE_DIR}/traces/story/words.js)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${words})
file(READ ${words} text)
string(FIND "${text}" ")words\"" end)
if(NOT end EQUAL -1)
  message(FATAL_ERROR "words.js holds the end of a string literal")
endif()
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/generated/words.cc @ONLY CONTENT
"#include \"traces/story/words.h\"

namespace story {

std::string_view words_script() {
  return R\"words(@text@)words\";
}

}  // namespace story
")
target_sources(drawproof_tools PRIVATE ${PROJECT_BINARY_DIR}/generated/words.cc)
