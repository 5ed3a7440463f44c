# Included into the build of release 9597489 (tests/release/earlier), which has no precompiled headers of its own.
function(precompile_common_headers)
  target_precompile_headers(asio PRIVATE
    <boost/asio/any_io_executor.hpp> <boost/asio/as_tuple.hpp> <boost/asio/awaitable.hpp>
    <boost/asio/co_spawn.hpp> <boost/asio/ip/tcp.hpp> <boost/asio/use_awaitable.hpp> <boost/describe.hpp>
    <nlohmann/json.hpp> <algorithm> <chrono> <deque> <filesystem> <functional> <map> <memory> <optional> <set>
    <sstream> <string> <variant> <vector>)
  get_directory_property(targets BUILDSYSTEM_TARGETS)
  foreach(target ${targets})
    get_target_property(type ${target} TYPE)
    if(type MATCHES "^(STATIC|OBJECT)_LIBRARY$" AND NOT target STREQUAL asio)
      target_precompile_headers(${target} REUSE_FROM asio)
    endif()
  endforeach()
endfunction()
cmake_language(DEFER CALL precompile_common_headers)
