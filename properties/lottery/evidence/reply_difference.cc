#include "properties/lottery/evidence/reply_difference.h"

#include <set>

#include "system/rpc/codec.h"
#include "system/rpc/parse.h"

namespace properties {
namespace {

constexpr std::size_t kShown = 3;  // members

std::string whole(const lottery::Reply& reply) {
  return std::to_string(reply.status) + " " + reply.body;
}

std::string value_at(const rpc::Json& members, const std::string& path) {
  const auto found = members.find(path);
  return found == members.end() ? "nothing" : found->dump();
}

}  // namespace

std::string reply_difference(const lottery::Reply& got, const lottery::Reply& rules) {
  const rpc::Json one = rpc::try_parse(got.body);
  const rpc::Json other = rpc::try_parse(rules.body);
  if (got.status != rules.status || !one.is_object() || !other.is_object() || one == other) {
    return whole(got) + " where the rules say " + whole(rules);
  }
  const rpc::Json ours = one.flatten();
  const rpc::Json theirs = other.flatten();
  std::set<std::string> differing;
  for (const rpc::Json* members : {&ours, &theirs}) {
    for (const auto& [path, value] : members->items()) {
      if (path != "/detail" && value_at(ours, path) != value_at(theirs, path)) {
        differing.insert(path);
      }
    }
  }
  std::string text = std::to_string(got.status);
  std::size_t shown = 0;
  for (const std::string& path : differing) {
    if (shown++ == kShown) {
      return text + ", and " + std::to_string(differing.size() - kShown) + " more";
    }
    text += std::string(shown == 1 ? " with " : ", ") + value_at(ours, path) + " as " +
            path.substr(1) + " where the rules say " + value_at(theirs, path);
  }
  return text;
}

}  // namespace properties
