# Included into the build of an earlier release (tests/e2e/release/earlier). It adds the target `servers`: that release's
# commands `serve` and `cluster`, from its unchanged sources. An upgrade runs no others, and the simulator with its
# commands would take twice as long to compile.
function(add_servers)
  file(CONFIGURE OUTPUT servers_main.cc CONTENT [[
#include <boost/beast/src.hpp>
#include <cstdio>
#include "faults/input.h"
#include "simnet/keep_memory.h"
#include "system/serve/commands/commands.h"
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
  set(folder system/serve/commands)
  file(GLOB sources simnet/keep_memory.cc ${folder}/serve.cc ${folder}/cluster*.cc ${folder}/address.cc
    ${folder}/event_record.cc ${folder}/payments_choice.cc)
  add_executable(servers ${PROJECT_BINARY_DIR}/servers_main.cc ${sources})
  target_link_libraries(servers PRIVATE drawproof::serve CLI11::CLI11)
  # Those sources also have functions for other commands.
  target_compile_options(servers PRIVATE -ffunction-sections)
  target_link_options(servers PRIVATE -Wl,--gc-sections)

  # As that release links its program.
  get_target_property(options drawproof_main INTERFACE_LINK_OPTIONS)
  if(options)
    target_link_options(servers PRIVATE ${options})
  endif()
  if(JEMALLOC_LIBRARY)
    target_link_libraries(servers PRIVATE ${JEMALLOC_LIBRARY} ${CMAKE_DL_LIBS})
  endif()
endfunction()

cmake_language(DEFER CALL add_servers)
