#include "traces/compose/project/merge.h"

#include <algorithm>

#include "system/text/text.h"
#include "traces/compose/project/entries.h"

namespace compose {
namespace {

using Kind = Node::Kind;

// An empty node at the place of another.
Node node_at(const Node& other, Kind kind) {
  return {.kind = kind, .place = other.place, .line = other.line, .scope = other.scope};
}

// No variable is looked for in it.
Node::Ptr literal_at(const Node& other, const std::string& text) {
  Node node = node_at(other, Kind::scalar);
  node.text = text;
  return std::make_shared<Node>(std::move(node));
}

Node::Ptr as_list(const Node::Ptr& node) {
  if (node->kind == Kind::list) {
    return node;
  }
  Node list = node_at(*node, Kind::list);
  list.items = {node};
  return std::make_shared<Node>(std::move(list));
}

Node::Ptr as_build_map(const Node::Ptr& node) {
  if (node->kind != Kind::scalar) {
    return node;
  }
  Node map = node_at(*node, Kind::map);
  map.members = {{literal_at(*node, "context"), node}};
  return std::make_shared<Node>(std::move(map));
}

// Equal for items of which the later one replaces the earlier. Empty: it replaces none.
std::string identity_of(const Value& item) {
  if (item.key == "volumes") {
    return volume_entry(item).target;
  }
  if (item.key == "secrets" || item.key == "configs") {
    return grant_entry(item).target;
  }
  if (item.key == "env_file") {
    return item.path((item.is_map() ? item["path"] : item).text());
  }
  // A file that is included twice gives its items twice.
  return item.is_map() ? item.node.place : item.node.text;
}

Node::Ptr merged_lists(Reading& reading, const Node& base, const Node& over, const Words& path) {
  constexpr std::size_t kOfService = 3;
  const std::string key = path.size() == kOfService ? path.back() : "";
  Node list = node_at(over, Kind::list);
  std::map<std::string, std::size_t> positions;
  for (const Node* const each : {&base, &over}) {
    for (const Node::Ptr& item : each->items) {
      const std::string identity = identity_of(Value(reading, *item, key));
      const auto [known, is_new] = positions.try_emplace(identity, list.items.size());
      if (is_new || identity.empty()) {
        list.items.push_back(item);
      } else {
        list.items[known->second] = item;
      }
    }
  }
  return std::make_shared<Node>(std::move(list));
}

Node::Ptr merged_maps(Reading& reading, const Node& base, const Node& over, Words path) {
  Node map = base;
  std::map<std::string, std::size_t> positions;
  for (const auto& [name, value] : base.members) {
    positions.emplace(name->text, positions.size());
  }
  path.emplace_back();
  for (const auto& [name, value] : over.members) {
    if (const auto known = positions.find(path.back() = name->text); known != positions.end()) {
      Node::Ptr& earlier = map.members[known->second].second;
      earlier = merged(reading, earlier, value, path);
    } else {
      map.members.emplace_back(name, value);
    }
  }
  return std::make_shared<Node>(std::move(map));
}

// What an item of a list stands for in the map.
Node::Ptr value_for(const Node& item, const std::string& key, const std::string& text) {
  if (key == "depends_on") {
    Node map = node_at(item, Kind::map);
    map.members = {{literal_at(item, "condition"), literal_at(item, "service_started")},
                   {literal_at(item, "required"), literal_at(item, "true")}};
    return std::make_shared<Node>(std::move(map));
  }
  if (const std::size_t sign = text.find('='); key == "environment" && sign != std::string::npos) {
    return literal_at(item, traces::escaped(text.substr(sign + 1), {{'$', "$$"}}));
  }
  return std::make_shared<Node>(node_at(item, Kind::null));
}

}  // namespace

Node::Ptr as_map(Reading& reading, const Node::Ptr& node, const std::string& key) {
  if (node->kind != Kind::list) {
    return node;
  }
  Node map = node_at(*node, Kind::map);
  std::map<std::string, std::size_t> positions;
  for (const Node::Ptr& item : node->items) {
    const std::string text = Value(reading, *item, key).text();
    const std::string name = key == "environment" ? text.substr(0, text.find('=')) : text;
    const std::size_t position = positions.try_emplace(name, positions.size()).first->second;
    map.members.resize(positions.size());
    map.members[position] = {literal_at(*item, name), value_for(*item, key, text)};
  }
  return std::make_shared<Node>(std::move(map));
}

Node::Ptr merged(Reading& reading, const Node::Ptr& base, const Node::Ptr& over,
                 const Words& path) {
  const bool is_of_service = path.size() > 2 && path.front() == "services";
  const std::string key = is_of_service ? path[2] : "";
  const bool is_whole_key = path.size() == 3;
  const bool is_replaced = key == "command" || key == "entrypoint" ||
                           (key == "healthcheck" && path.back() == "test") ||
                           (key == "environment" && !is_whole_key);
  if (over->tag != Node::Tag::none || base->kind == Kind::null || is_replaced) {
    return over;
  }
  if (over->kind == Kind::null) {
    return base;
  }
  Node::Ptr lower = base;
  Node::Ptr upper = over;
  if (is_whole_key && (key == "environment" || key == "depends_on" || key == "networks")) {
    lower = as_map(reading, base, key);
    upper = as_map(reading, over, key);
  } else if (is_whole_key && (key == "env_file" || key == "tmpfs")) {
    lower = as_list(base);
    upper = as_list(over);
  } else if (is_whole_key && key == "build") {
    lower = as_build_map(base);
    upper = as_build_map(over);
  }
  if (lower->kind != upper->kind || upper->kind == Kind::scalar) {
    return upper;
  }
  return upper->kind == Kind::list ? merged_lists(reading, *lower, *upper, path)
                                   : merged_maps(reading, *lower, *upper, path);
}

Node::Ptr without_tags(const Node::Ptr& node) {
  const auto is_reset = [](const Node::Ptr& it) { return it->tag == Node::Tag::reset; };
  if (node->tag == Node::Tag::none && node->items.empty() && node->members.empty()) {
    return node;
  }
  Node copy = *node;
  copy.tag = Node::Tag::none;
  std::erase_if(copy.items, is_reset);
  std::erase_if(copy.members, [&](const auto& member) { return is_reset(member.second); });
  std::ranges::transform(copy.items, copy.items.begin(), without_tags);
  for (auto& [name, value] : copy.members) {
    value = without_tags(value);
  }
  return std::make_shared<Node>(std::move(copy));
}

Node::Ptr with_member(const Node::Ptr& map, const std::string& name, const Node::Ptr& value) {
  Node copy = *map;
  const auto member =
      std::ranges::find(copy.members, name, [](const auto& it) { return it.first->text; });
  if (member != copy.members.end() && value) {
    member->second = value;
  } else if (member != copy.members.end()) {
    copy.members.erase(member);
  } else if (value) {
    copy.members.emplace_back(literal_at(*value, name), value);
  }
  return std::make_shared<Node>(std::move(copy));
}

}  // namespace compose
