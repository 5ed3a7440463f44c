#include "traces/compose/project/yaml.h"

#include <yaml.h>

#include <algorithm>
#include <map>
#include <set>

#include "faults/input.h"

namespace compose {
namespace {

class YamlReader {
 public:
  YamlReader(const std::string& text, const std::string& file,
             std::shared_ptr<const FileScope> scope)
      : file_(file), scope_(std::move(scope)) {
    yaml_parser_initialize(&parser_);
    yaml_parser_set_input_string(&parser_, reinterpret_cast<const unsigned char*>(text.data()),
                                 text.size());
  }
  ~YamlReader() {
    yaml_event_delete(&event_);
    yaml_parser_delete(&parser_);
  }
  YamlReader(const YamlReader&) = delete;
  YamlReader& operator=(const YamlReader&) = delete;

  std::vector<Node::Ptr> documents() {
    constexpr std::size_t kMostDocuments = 64;
    std::vector<Node::Ptr> roots;
    std::size_t size = 0;
    next();
    while (next() == YAML_DOCUMENT_START_EVENT) {
      next();
      Node::Ptr root = node(1);
      if ((size += root->size) > kLargest || roots.size() == kMostDocuments) {
        root->fail("expected at most 64 documents in a file, and 4 MiB in all of them");
      }
      if (root->kind != Node::Kind::null) {
        roots.push_back(std::move(root));
      }
      next();
    }
    return roots;
  }

 private:
  static constexpr std::size_t kDeepest = 32;
  static constexpr std::size_t kLargest = 4 * kLargestFile_bytes;

  static std::string text_of(const yaml_char_t* text) {
    return text == nullptr ? "" : reinterpret_cast<const char*>(text);
  }
  Node at(const yaml_mark_t& mark) const {
    return {.kind = Node::Kind::null,
            .place = file_ + ": line " + std::to_string(mark.line + 1) + ", column " +
                     std::to_string(mark.column + 1),
            .line = static_cast<std::uint32_t>(mark.line + 1),
            .scope = scope_};
  }
  Node here() const { return at(event_.start_mark); }

  yaml_event_type_t next() {
    yaml_event_delete(&event_);
    if (yaml_parser_parse(&parser_, &event_) != 0) {
      return event_.type;
    }
    const std::string problem = parser_.problem == nullptr ? "no memory" : parser_.problem;
    if (parser_.error == YAML_READER_ERROR) {
      throw faults::InputError(file_ + ": byte " + std::to_string(parser_.problem_offset + 1) +
                               ": expected text in UTF-8: " + problem);
    }
    at(parser_.problem_mark)
        .fail("not YAML: " + problem +
              (parser_.context == nullptr ? "" : std::string(" ") + parser_.context));
  }

  static void grow(Node& parent, const Node& child) {
    parent.size += child.size;
    parent.depth = std::max(parent.depth, child.depth + 1);
    if (parent.size > kLargest || parent.depth > kDeepest) {
      parent.fail("expected at most 4 MiB and 32 levels when all aliases are written out");
    }
  }

  // The node that begins with the present event.
  Node::Ptr node(std::size_t level) {
    Node made = here();
    if (level > kDeepest) {
      made.fail("expected at most 32 levels");
    }
    if (event_.type == YAML_ALIAS_EVENT) {
      const std::string name = text_of(event_.data.alias.anchor);
      return anchors_.contains(name)
                 ? anchors_.at(name)
                 : (made.fail("there is no anchor &" + name + " before it"), nullptr);
    }
    // The three kinds of events begin alike.
    const std::string anchor = text_of(event_.data.scalar.anchor);
    const std::string tag = text_of(event_.data.scalar.tag);
    if (tag == "!reset" || tag == "!override") {
      made.tag = tag == "!reset" ? Node::Tag::reset : Node::Tag::override;
    } else if (tag.starts_with('!')) {
      made.fail("the tag " + tag + " is not supported; expected !reset or !override");
    }
    if (event_.type == YAML_SCALAR_EVENT) {
      made.text.assign(reinterpret_cast<const char*>(event_.data.scalar.value),
                       event_.data.scalar.length);
      made.is_plain = event_.data.scalar.style == YAML_PLAIN_SCALAR_STYLE &&
                      (tag.empty() || made.tag != Node::Tag::none);
      const bool is_null =
          made.is_plain &&
          std::set<std::string_view>{"", "~", "null", "Null", "NULL"}.contains(made.text);
      made.kind = is_null ? Node::Kind::null : Node::Kind::scalar;
      made.size += made.text.size();
    } else if (event_.type == YAML_SEQUENCE_START_EVENT) {
      made.kind = Node::Kind::list;
      while (next() != YAML_SEQUENCE_END_EVENT) {
        grow(made, *made.items.emplace_back(node(level + 1)));
      }
    } else {
      made.kind = Node::Kind::map;
      read_members(made, level);
    }
    Node::Ptr result = std::make_shared<const Node>(std::move(made));
    if (!anchor.empty()) {
      anchors_[anchor] = result;
    }
    return result;
  }

  void read_members(Node& map, std::size_t level) {
    std::set<std::string> names;
    std::vector<Node::Ptr> merged;
    while (next() != YAML_MAPPING_END_EVENT) {
      const Node::Ptr key = node(level + 1);
      next();
      const Node::Ptr value = node(level + 1);
      grow(map, *key);
      grow(map, *value);
      if (key->kind != Node::Kind::scalar) {
        key->fail("expected a name");
      }
      if (key->text == "<<") {
        const bool is_list = value->kind == Node::Kind::list;
        std::ranges::copy(is_list ? value->items : std::vector{value}, std::back_inserter(merged));
      } else if (names.insert(key->text).second) {
        map.members.emplace_back(key, value);
      } else {
        key->fail(key->text + ": given twice");
      }
    }
    for (const Node::Ptr& other : merged) {
      if (other->kind != Node::Kind::map) {
        other->fail("<<: expected a map, or a list of maps");
      }
      std::ranges::copy_if(
          other->members, std::back_inserter(map.members),
          [&](const auto& member) { return names.insert(member.first->text).second; });
    }
  }

  const std::string& file_;
  const std::shared_ptr<const FileScope> scope_;
  yaml_parser_t parser_{};
  yaml_event_t event_{};
  std::map<std::string, Node::Ptr> anchors_;
};

}  // namespace

void Node::fail(const std::string& what) const { throw faults::InputError(place + ": " + what); }

std::vector<Node::Ptr> parse_yaml(const std::string& text, const std::string& file,
                                  std::shared_ptr<const FileScope> scope) {
  return YamlReader(text, file, std::move(scope)).documents();
}

}  // namespace compose
