# Included into the build of an earlier release (tests/e2e/release/earlier). It adds the target `servers`: that release's
# commands `serve` and `cluster`, from its unchanged sources. An upgrade runs no others, and the simulator with its
# commands would take twice as long to compile.
function(add_servers)
  file(CONFIGURE OUTPUT servers_main.cc CONTENT [[
#include <boost/beast/src.hpp>
#include <cstdio>
#include "faults/input.h"
#include "simnet/keep_memory.h"
#if __has_include("system/serve/commands/commands.h")
#include "system/serve/commands/commands.h"
#else
#include "traces/cli/command.h"
#endif
int main(int argc, char** argv) {
  simnet::keep_freed_memory();
  CLI::App program;
  program.require_subcommand(1);
  cli::Action action;
  cli::add_serve(program, action);
  cli::add_cluster(program, action);
  CLI11_PARSE(program, argc, argv);
  try {
    return action();
  } catch (const faults::InputError& error) {  // as each release's own main() does
    std::fprintf(stderr, "drawproof: %s\n", error.what());
    return 2;
  }
}
]])
  if(TARGET drawproof_serve)  # since release 0.3.0
    set(folder system/serve/commands)
    file(GLOB sources simnet/keep_memory.cc ${folder}/serve.cc ${folder}/cluster*.cc ${folder}/address.cc
      ${folder}/event_record.cc ${folder}/payments_choice.cc)
    set(program drawproof_main)
  else()
    # Not each release has each of them.
    file(GLOB sources simnet/keep_memory.cc faults/input.cc faults/nearest.cc traces/writer.cc
      traces/commands/words.cc traces/terminal/paper.cc traces/cli/serve.cc traces/cli/cluster*.cc
      traces/cli/address.cc traces/cli/event_record.cc traces/cli/payments_choice.cc)
    set(program drawproof_cli_objects)
  endif()
  add_executable(servers ${PROJECT_BINARY_DIR}/servers_main.cc ${sources})
  target_link_libraries(servers PRIVATE drawproof::serve CLI11::CLI11)
  # Those sources also have functions for other commands.
  target_compile_options(servers PRIVATE -ffunction-sections)
  target_link_options(servers PRIVATE -Wl,--gc-sections)

  # As that release links its program.
  get_target_property(options ${program} INTERFACE_LINK_OPTIONS)
  if(options)
    target_link_options(servers PRIVATE ${options})
  endif()
  if(JEMALLOC_LIBRARY)
    target_link_libraries(servers PRIVATE ${JEMALLOC_LIBRARY} ${CMAKE_DL_LIBS})
  endif()
endfunction()

# Release 9597489 has no precompiled headers of its own.
function(precompile_common_headers)
  if(COMMAND drawproof_common_headers)
    return()
  endif()
  target_precompile_headers(asio PRIVATE
    <boost/asio/any_io_executor.hpp> <boost/asio/as_tuple.hpp> <boost/asio/awaitable.hpp>
    <boost/asio/co_spawn.hpp> <boost/asio/ip/tcp.hpp> <boost/asio/use_awaitable.hpp> <boost/describe.hpp>
    <nlohmann/json.hpp> <algorithm> <chrono> <deque> <filesystem> <functional> <map> <memory> <optional> <set>
    <sstream> <string> <variant> <vector>)
  foreach(target env real store rpc traffic replica lottery serve)
    target_precompile_headers(${target} REUSE_FROM asio)
  endforeach()
endfunction()

cmake_language(DEFER CALL add_servers)
cmake_language(DEFER CALL precompile_common_headers)
