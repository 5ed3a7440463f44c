# Compiles what browsers and simulated users get into the library, so that the programs need no other
# files at run time.

# Sets `out` to a C++ source whose function returns the text, which must not contain the end mark of
# the string literal.
function(drawproof_page_text out function text)
  string(FIND "${text}" ")script\"" end)
  if(NOT end EQUAL -1)
    message(FATAL_ERROR "the text of ${function}() holds the end of a string literal")
  endif()
  set(${out} "#include <string_view>

namespace lottery {

std::string_view ${function}() {
  return R\"script(${text})script\";
}

}  // namespace lottery
" PARENT_SCOPE)
endfunction()

# `function` returns the text of the files, one after the other.
function(drawproof_embed function)
  set(text "")
  foreach(file ${ARGN})
    set(path ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/${file})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${path})
    file(READ ${path} part)
    string(APPEND text "${part}")
  endforeach()
  drawproof_page_text(source ${function} "${text}")
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/generated/${function}.cc @ONLY CONTENT "@source@")
  target_sources(drawproof_lottery PRIVATE ${PROJECT_BINARY_DIR}/generated/${function}.cc)
endfunction()

drawproof_embed(page_model page_model.js)
drawproof_embed(page_views views.js views_shop.js views_account.js views_history.js views_staff.js
                views_operators.js)
drawproof_embed(site_script site.js site_forms.js site_input.js site_times.js)
drawproof_embed(check_script check.js)
drawproof_embed(site_style site.css)
drawproof_embed(common_passwords ../accounts/common_passwords.txt)
