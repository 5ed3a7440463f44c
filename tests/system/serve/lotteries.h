// Data folders with purchases in them.
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>

#include "system/serve/crowd.h"
#include "system/serve/house/house.h"
#include "tests/support/directories.h"
#include "tests/support/folder.h"
#include "tests/system/serve/free_address.h"

namespace serve {

// Lets a few users buy tickets for a moment, and ends the lottery in order. Its folder is `data`.
inline void trade(const support::Folder& folder) {
  using namespace std::chrono_literals;
  const auto address = free_address();
  real::Loop lottery;
  HouseOptions options;
  options.folder = folder.file("data");
  options.website = address;
  options.draw_every_s = 7200;
  options.passwords = {.passes = 1, .memory_kb = 64};
  House house(lottery, options);
  real::Loop outside;
  std::filesystem::remove_all(folder.file("users"));
  std::filesystem::create_directory(folder.file("users"));
  Crowd crowd(outside, {address, 3, 3s, folder.file("users"), {}, {}});
  const auto until = std::chrono::steady_clock::now() + 60s;
  while (!outside.stopped() && std::chrono::steady_clock::now() < until) {
    lottery.run_for(1ms);
    lottery.restart();
    outside.run_for(1ms);
  }
  EXPECT_EQ(crowd.failure(), "");
  EXPECT_EQ(crowd.done(), 3);
  house.drain();
  lottery.run_for(20s);
}

// That of tests/e2e/released/data. Returns its path.
inline std::string released_lottery(const support::Folder& folder) {
  const std::string command = "tar xzf '" + support::source_directory() +
                              "/tests/e2e/released/9597489/lottery-data.tar.gz' -C '" +
                              folder.path() + "'";
  EXPECT_EQ(std::system(command.c_str()), 0) << command;  // NOLINT(cert-env33-c): our own words
  return folder.file("lottery-data");
}

// The first column of the first row.
inline std::int64_t figure_in(const std::string& file, const char* sql) {
  store::Database database({file, "unix"});
  store::Query query = database.query(sql);
  return query.step() ? query.integer(0) : -1;
}

// What `work` refuses with; empty: nothing.
template <class Work>
std::string refusal_of(const Work& work) {
  try {
    work();
  } catch (const StartError& error) {
    return error.what();
  }
  return {};
}

}  // namespace serve
