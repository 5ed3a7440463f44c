// Results that a process and all its forks share, so that each is computed about once. It only
// saves time: when it is full, it keeps no more.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace traces {

class SharedMemo {
 public:
  // Make it before the forks. It takes memory only for what it keeps.
  explicit SharedMemo(std::size_t capacity_bytes);
  ~SharedMemo();
  SharedMemo(const SharedMemo&) = delete;
  SharedMemo& operator=(const SharedMemo&) = delete;

  std::optional<std::string> find(std::string_view key) const;
  void add(std::string_view key, std::string_view value);

 private:
  struct Index;

  Index* index_ = nullptr;  // null: there is no memory for it
  std::span<char> texts_;
};

}  // namespace traces
