// The latest ids of other users that a curious one has seen. They are no secrets: they stand in
// addresses and on screenshots, and most can be guessed.
#pragma once

#include <cstdint>
#include <string>

#include "system/env/event.h"

namespace lottery {

// Each text is empty until somebody has had such a thing.
struct Overheard {
  std::string purchase;
  std::string key;  // with which that purchase was reserved
  std::string payout;
  std::string cart;  // the path of one that is stored
  std::string cart_owner;
  std::int64_t cart_version = 0;
  std::string cart_read;  // the path of one that its owner has asked for, so that it may be cached

  void note(const env::EventRef& event);
};

}  // namespace lottery
