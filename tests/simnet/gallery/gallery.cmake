# The gallery: published programs as guests. They are the examples of Asio and Beast that Debian's package
# libboost1.81-doc installs, compiled where they lie. Not part of `all`:
# tests/simnet/gallery/run builds and runs them.
file(GLOB example_folders /usr/share/doc/libboost1.*-doc/examples/libs)
if(NOT example_folders)
  return()
endif()
list(GET example_folders 0 examples)

file(GLOB gallery_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/simnet/gallery/*.cc)
add_executable(gallery EXCLUDE_FROM_ALL ${gallery_sources})
target_link_libraries(gallery PRIVATE drawproof::guests drawproof::trial)

file(READ ${PROJECT_SOURCE_DIR}/tests/simnet/gallery/gallery.json rows)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS tests/simnet/gallery/gallery.json)
string(REGEX MATCHALL "[a-z0-9/_*-]+[.]cpp" programs "${rows}")
list(REMOVE_DUPLICATES programs)
foreach(program ${programs})
  string(REPLACE "/*.cpp" ".cpp" name ${program})
  string(REGEX REPLACE "[.]cpp$" "" name ${name})
  string(REPLACE "/" "." name ${name})
  file(GLOB sources ${examples}/${program})
  drawproof_guest(${name} ${sources} LIBRARIES Boost::headers OpenSSL::SSL boost_coroutine boost_context boost_thread)
  target_compile_options(${name} PRIVATE -w -O0 -g0)
  target_include_directories(${name} PRIVATE ${examples}/beast)
  set_target_properties(${name} PROPERTIES EXCLUDE_FROM_ALL ON)
endforeach()
