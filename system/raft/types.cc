#include "system/raft/types.h"

#include <algorithm>
#include <charconv>
#include <stdexcept>

namespace raft {
namespace {

// Each message but a snapshot's has this one.
constexpr std::string_view kEmptyConfiguration = "v;l";

void append_list(std::string& text, char tag, const std::vector<NodeId>& ids) {
  text.push_back(tag);
  for (std::size_t i = 0; i < ids.size(); ++i) {
    if (i != 0) {
      text.push_back(',');
    }
    text += std::to_string(ids[i]);
  }
}

[[noreturn]] void fail(std::string_view text) {
  throw std::invalid_argument("not a configuration: \"" + std::string(text) + "\"");
}

// Each record of the log begins with a configuration, and its ids mostly have one digit.
std::from_chars_result parse_id(const char* at, const char* end, NodeId& id) {
  const auto digit = static_cast<unsigned char>(*at - '0');
  if (digit <= 9 && (at + 1 == end || at[1] == ',')) {
    id = digit;
    return {at + 1, std::errc()};
  }
  return std::from_chars(at, end, id);
}

std::vector<NodeId> parse_list(std::string_view text, char tag) {
  if (text.empty() || text.front() != tag) {
    fail(text);
  }
  std::vector<NodeId> ids;
  ids.reserve(text.size() / 2);
  const char* at = text.data() + 1;
  const char* end = text.data() + text.size();
  while (at != end) {
    NodeId id = kNobody;
    const auto [next, error] = parse_id(at, end, id);
    const bool comma = next != end && *next == ',' && next + 1 != end;
    const bool ascends = ids.empty() || ids.back() < id;
    if (error != std::errc() || id == kNobody || !ascends || (next != end && !comma)) {
      fail(text);
    }
    ids.push_back(id);
    at = comma ? next + 1 : next;
  }
  return ids;
}

}  // namespace

bool Configuration::is_voter(NodeId id) const { return std::ranges::binary_search(voters, id); }

bool Configuration::is_learner(NodeId id) const { return std::ranges::binary_search(learners, id); }

std::string encode(const Configuration& configuration) {
  if (configuration.voters.empty() && configuration.learners.empty()) {
    return std::string(kEmptyConfiguration);
  }
  std::string text;
  append_list(text, 'v', configuration.voters);
  text.push_back(';');
  append_list(text, 'l', configuration.learners);
  return text;
}

Configuration decode_configuration(std::string_view text) {
  if (text == kEmptyConfiguration) {
    return {};
  }
  const std::size_t middle = text.find(';');
  if (middle == std::string_view::npos) {
    fail(text);
  }
  Configuration configuration{parse_list(text.substr(0, middle), 'v'),
                              parse_list(text.substr(middle + 1), 'l')};
  for (const NodeId learner : configuration.learners) {
    if (configuration.is_voter(learner)) {
      fail(text);
    }
  }
  return configuration;
}

}  // namespace raft
