#include "properties/model/parts.h"

#include <algorithm>
#include <stdexcept>

#include "simnet/digest.h"

namespace exhaustive {

std::uint64_t hash_of(std::string_view bytes) {
  return std::max<std::uint64_t>(simnet::hash_bytes(bytes), 1);
}

std::uint64_t Parts::put(std::string_view text) {
  const std::uint64_t hash = hash_of(text);
  const auto [place, is_new] = places_.try_emplace(hash, texts_.size());
  if (is_new) {
    texts_.emplace_back(text);
  } else if (texts_[place->second] != text) {
    throw std::runtime_error("two parts of states have the same hash");
  }
  return hash;
}

}  // namespace exhaustive
