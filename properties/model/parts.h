// Texts that many states share, so that a state can be a few hashes. The processes of a search
// exchange the parts that they add.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <unordered_map>

namespace exhaustive {

// Never 0.
std::uint64_t hash_of(std::string_view bytes);

class Parts {
 public:
  // Returns hash_of(text). Errors: std::runtime_error if another text has that hash.
  std::uint64_t put(std::string_view text);
  // Valid as long as this. Errors: std::out_of_range.
  const std::string& get(std::uint64_t hash) const { return texts_[places_.at(hash)]; }
  const std::deque<std::string>& all() const { return texts_; }  // in the order of put()

 private:
  std::deque<std::string> texts_;
  std::unordered_map<std::uint64_t, std::size_t> places_;
};

}  // namespace exhaustive
