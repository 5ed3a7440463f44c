#include "tests/switches/switches.h"

#include <algorithm>
#include <cctype>
#include <map>
#include <sstream>
#include <stdexcept>
#include <string_view>

#include "tests/tidy/code_only.h"

namespace switches {
namespace {

struct Span {
  std::size_t begin = 0;
  std::size_t end = 0;
};

// What is repeated for each of its bugs: the body of a function with its braces, or the value of a
// variable outside of functions.
struct Body : Span {
  bool is_value = false;
};

// The characters of the source that a bug really changes.
struct Edit {
  std::string id;
  Span span;
  std::string text;
};

// `head`: the code between the last `;`, `{` or `}` and an opening brace.
bool opens_a_scope(const std::string& head) {
  if (head.find('(') != std::string::npos) {
    return false;
  }
  std::istringstream words(head);
  for (std::string word; words >> word;) {
    if (word == "namespace" || word == "class" || word == "struct") {
      return true;
    }
  }
  return false;
}

std::size_t behind_closing_brace(const std::string& code, std::size_t open) {
  int depth = 0;
  for (std::size_t at = open; at < code.size(); ++at) {
    depth += code[at] == '{' ? 1 : code[at] == '}' ? -1 : 0;
    if (depth == 0) {
      return at + 1;
    }
  }
  return code.size();
}

// The braces of an initialiser are followed by the rest of their declaration.
bool is_followed_like_a_body(const std::string& code, std::size_t end) {
  const std::size_t next = code.find_first_not_of(" \t\r\n", end);
  return next == std::string::npos ||
         std::string_view(";,){").find(code[next]) == std::string_view::npos;
}

// Where the value begins in a declaration, if it can be chosen when the program starts.
std::size_t value_in(const std::string& declaration) {
  const std::size_t sign = declaration.find_first_of("=(");
  const bool has_one = sign != std::string::npos && declaration[sign] == '=' &&
                       declaration.find("constexpr ") > sign && declaration.find("using ") > sign;
  return has_one ? sign + 1 : std::string::npos;
}

std::vector<Body> bodies_in(const std::string& source) {
  const std::string code = tidy::code_only(source);
  std::vector<Body> bodies;
  std::size_t head = 0;
  for (std::size_t at = code.find_first_of(";{}"); at != std::string::npos;
       at = code.find_first_of(";{}", head)) {
    const std::string before = code.substr(head, at - head);
    if (code[at] == ';' && value_in(before) != std::string::npos) {
      bodies.push_back({{head + value_in(before), at}, true});
    }
    const bool skips = code[at] == '{' && !opens_a_scope(before);
    head = skips ? behind_closing_brace(code, at) : at + 1;
    if (skips && is_followed_like_a_body(code, head)) {
      bodies.push_back({{at, head}, false});
    }
  }
  return bodies;
}

[[noreturn]] void refuse(const std::string& id, const std::string& why) {
  throw std::runtime_error("planted bug " + id + ": " + why);
}

std::size_t place_of(const Change& change, const std::string& path, const std::string& source) {
  const std::size_t at = source.find(change.search);
  if (change.search.empty()) {
    refuse(change.id, "the search text is empty");
  }
  if (at == std::string::npos) {
    refuse(change.id, "its search text does not occur in " + path);
  }
  if (at != source.rfind(change.search)) {
    refuse(change.id, "its search text occurs more than once in " + path);
  }
  if (change.search == change.replace) {
    refuse(change.id, "the replacement changes nothing in " + path);
  }
  return at;
}

// Leaves out what search text and replacement share, as far as it lies outside the body.
bool fit(const Change& change, std::size_t at, Span body, Edit& edit) {
  const std::size_t end = at + change.search.size();
  const std::size_t before = std::max(at, body.begin) - at;
  const std::size_t behind = end - std::min(end, body.end);
  const std::string_view search = change.search;
  const std::string_view replace = change.replace;
  if (before + behind >= search.size() || before + behind > replace.size() ||
      !replace.starts_with(search.substr(0, before)) ||
      !replace.ends_with(search.substr(search.size() - behind))) {
    return false;
  }
  edit = {change.id,
          {at + before, end - behind},
          std::string(replace.substr(before, replace.size() - before - behind))};
  return true;
}

class Copy {
 public:
  Copy(const std::string& path, const std::string& source) : path_(path), source_(source) {}

  void add(const std::string& code) { text_ += code; }
  // What is added next stands in the line of this character of the source.
  void go_to(std::size_t at) {
    const auto line = 1 + std::ranges::count(std::string_view(source_).substr(0, at), '\n');
    text_ += "\n#line " + std::to_string(line) + " \"" + path_ + "\"\n";
  }
  void add_source(Span span) { text_.append(source_, span.begin, span.end - span.begin); }
  const std::string& text() const { return text_; }

 private:
  const std::string& path_;
  const std::string& source_;
  std::string text_;
};

void add_body(Copy& copy, const Body& body, const std::vector<Edit>& edits) {
  copy.add(body.is_value ? "" : "{");
  for (const Edit& edit : edits) {
    const std::string is_on = "::switches::bug_is_on(\"" + edit.id + "\")";
    copy.add(body.is_value ? " " + is_on + " ?" : " if (" + is_on + ")");
    copy.go_to(body.begin);
    copy.add_source({body.begin, edit.span.begin});
    copy.add(edit.text);
    copy.add_source({edit.span.end, body.end});
    copy.add(body.is_value ? " :" : " else");
  }
  copy.go_to(body.begin);
  copy.add_source(body);
  copy.add(body.is_value ? "" : "}");
}

}  // namespace

std::string with_switches(const std::string& path, const std::string& source,
                          const std::vector<Change>& changes) {
  const std::vector<Body> bodies = bodies_in(source);
  std::map<std::size_t, std::vector<Edit>> edits;  // by the number of the body
  for (const Change& change : changes) {
    const std::size_t at = place_of(change, path, source);
    Edit edit;
    const auto body =
        std::ranges::find_if(bodies, [&](const Body& each) { return fit(change, at, each, edit); });
    if (body == bodies.end()) {
      refuse(
          change.id,
          "it must lie in one function, or in the value of a variable that is not constexpr, of " +
              path);
    }
    edits[static_cast<std::size_t>(body - bodies.begin())].push_back(edit);
  }
  Copy copy(path, source);
  copy.add("#include \"tests/switches/bug_is_on.h\"");
  copy.go_to(0);
  std::size_t done = 0;
  for (const auto& [number, of_body] : edits) {
    copy.add_source({done, bodies[number].begin});
    add_body(copy, bodies[number], of_body);
    done = bodies[number].end;
  }
  copy.add_source({done, source.size()});
  return copy.text();
}

}  // namespace switches
