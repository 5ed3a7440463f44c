// Lays one Compose document over another (Compose Specification, "Merge and override"). Maps are
// merged, lists are appended, and anything else is replaced. Commands are replaced whole, and
// volumes, secrets and configs by their targets. A value with the tag !override replaces the
// earlier one, and one with !reset removes it. Errors everywhere: faults::InputError.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// `path`: the keys that lead to both. The result keeps the tags of `over`, because it may be laid
// over something else in turn. REQUIRES: `base` has none.
Node::Ptr merged(Reading& reading, const Node::Ptr& base, const Node::Ptr& over,
                 const Words& path = {});

// Without its tags, and without the values that have !reset.
Node::Ptr without_tags(const Node::Ptr& node);

// `value`: null to remove the member.
Node::Ptr with_member(const Node::Ptr& map, const std::string& name, const Node::Ptr& value);

// For `environment`, `depends_on` and `networks`: the map that means the same as a list.
Node::Ptr as_map(Reading& reading, const Node::Ptr& node, const std::string& key);

}  // namespace compose
