# A project of its own, as if it lived elsewhere: it sees drawproof only through
# find_package(). tests/e2e/consumer/run installs the package and builds this.
cmake_minimum_required(VERSION 3.25)
project(chat LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
add_compile_options(-Wall -Wextra -Werror)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # False alarm of g++ 12 on Asio's coroutine frames once it is inlined.
  add_compile_options(-Wno-mismatched-new-delete)
endif()

find_package(Boost 1.81 REQUIRED)
find_package(SQLite3 REQUIRED)
find_package(Threads REQUIRED)
find_package(drawproof 0.1 REQUIRED COMPONENTS simnet)

# The chat over the operating system's sockets: no trace of simnet.
add_executable(chat_real chat_real.cc server.cc client.cc history.cc message.cc property.cc)
target_link_libraries(chat_real PRIVATE Boost::headers SQLite::SQLite3 Threads::Threads)

# The same sources over the simulated world. History is left out: it comes in four kinds.
add_library(chat_simulated OBJECT
  chat_sim.cc universe.cc server.cc client.cc message.cc property.cc)
target_compile_definitions(chat_simulated PUBLIC CHAT_SIMULATED)
target_link_libraries(chat_simulated PUBLIC drawproof::simnet)

add_executable(chat_sim history.cc)
target_link_libraries(chat_sim PRIVATE chat_simulated)

# With a bug each; chat_sim must notice.
foreach(bug keeps_repeats trusts_the_cache trusts_the_folder)
  string(TOUPPER ${bug} definition)
  add_executable(chat_sim_${bug} history.cc)
  target_compile_definitions(chat_sim_${bug} PRIVATE CHAT_BUG_${definition})
  target_link_libraries(chat_sim_${bug} PRIVATE chat_simulated)
endforeach()
