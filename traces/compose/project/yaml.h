// A YAML document as a tree in which each node knows its place. libyaml parses it; this resolves
// anchors and merge keys. Scalars stay text, as Compose treats most of them.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace compose {

// What the values of one file are relative to.
struct FileScope {
  std::string folder;                            // for paths
  std::map<std::string, std::string> variables;  // of the .env of an included project
};

struct Node {
  enum class Kind { null, scalar, list, map };
  enum class Tag : std::uint8_t { none, reset, override };  // see merge.h
  using Ptr = std::shared_ptr<const Node>;

  // Throws faults::InputError with the place.
  [[noreturn]] void fail(const std::string& what) const;
  std::string file() const { return place.substr(0, place.rfind(": line ")); }

  Kind kind = Kind::null;
  std::string place;  // "compose.yaml: line 3, column 5"
  std::string text = {};
  std::vector<Ptr> items = {};
  std::vector<std::pair<Ptr, Ptr>> members = {};  // the keys are scalars, and differ
  std::size_t size = 1;                           // nodes and bytes, with aliases written out
  std::size_t depth = 1;
  std::uint32_t line = 1;
  Tag tag = Tag::none;
  bool is_plain = false;  // a scalar without quotes or a tag
  std::shared_ptr<const FileScope> scope = {};
};

inline constexpr std::size_t kLargestFile_bytes = 1 << 20;

// Its documents, without the empty ones.
// Errors: faults::InputError, also at once for what aliases would make larger than 4 MiB.
std::vector<Node::Ptr> parse_yaml(const std::string& text, const std::string& file,
                                  std::shared_ptr<const FileScope> scope);

}  // namespace compose
