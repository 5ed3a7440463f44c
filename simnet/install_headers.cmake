# Run by `cmake --install` (package.cmake): installs the headers that the manual shows, and those that they include.
# `source`: the root of the checkout. `destination`: the directory for headers, which may be relative to the prefix.
set(pending
  simnet/beast.h simnet/net.h simnet/vfs.h simnet/world.h
  system/probe/invariant.h system/probe/probe.h
  traces/exhaustive/search.h
  traces/trial/bank.h traces/trial/guest.h traces/trial/holds.h traces/trial/program.h)
cmake_path(ABSOLUTE_PATH destination BASE_DIRECTORY "${CMAKE_INSTALL_PREFIX}")

set(headers "")
while(pending)
  list(POP_FRONT pending header)
  list(APPEND headers ${header})
  cmake_path(GET header PARENT_PATH directory)
  file(INSTALL "${source}/${header}" DESTINATION "${destination}/${directory}")
  file(STRINGS "${source}/${header}" includes REGEX "^#include \"")
  list(TRANSFORM includes REPLACE "^#include \"([^\"]+)\".*" "\\1")
  list(APPEND pending ${includes})
  list(REMOVE_ITEM pending ${headers})
  list(REMOVE_DUPLICATES pending)
endwhile()
