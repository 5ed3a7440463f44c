#include "traces/story/subject.h"

#include <algorithm>
#include <charconv>


namespace story {
namespace {

bool figure(char c) { return c >= '0' && c <= '9'; }
bool letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
bool inside_id(char c) { return figure(c) || letter(c) || c == '-' || c == '_' || c == '.'; }

std::optional<std::int64_t> number_at(std::string_view text, std::size_t at) {
  std::int64_t number = 0;
  if (std::from_chars(text.data() + at, text.data() + text.size(), number).ec != std::errc()) {
    return std::nullopt;
  }
  return number;
}

std::vector<std::string> ids_of(const Story& story, const Violation& violation) {
  std::set<std::string> servers;  // hosts that are not ids; users are hosts and ids
  for (const Host& host : story.hosts) {
    if (host.role != "user") {
      servers.insert(host.name);
    }
  }
  std::vector<std::string> ids = violation.named;
  for (const std::string& id : ids_in(violation.what)) {
    add_once(ids, id);
  }
  std::erase_if(ids, [&](const std::string& id) { return servers.contains(id); });
  if (const auto& follow = story.narration.follow) {
    follow(ids, story, violation);
  }
  return ids;
}

}  // namespace

void add_once(std::vector<std::string>& list, const std::string& id) {
  if (!id.empty() && std::ranges::find(list, id) == list.end()) {
    list.push_back(id);
  }
}

bool Subject::named_in(std::string_view text) const {
  return std::ranges::any_of(ids, [&](const std::string& id) { return names(text, id); });
}

Nodes nodes_of(const Story& story) {
  Nodes nodes;
  for (const Event& event : story.events) {
    if (event.name == "raft.opened") {
      if (const auto node = number_after(event.fields, "\"node\":")) {
        nodes[*node] = event.host;
      }
    }
  }
  return nodes;
}

Subject subject_of(const Story& story, const Nodes& nodes, const Violation& violation) {
  Subject subject;
  subject.ids = ids_of(story, violation);
  const Mentions& mentions = violation.mentions;
  subject.terms = mentions.terms;
  subject.entries = mentions.entries;
  subject.reads = story.narration.about_reads.contains(violation.property);
  for (const std::int64_t node : mentions.nodes) {
    if (const auto host = nodes.find(node); host != nodes.end()) {
      subject.hosts.insert(host->second);
    }
  }
  for (std::size_t i = 0; i < story.hosts.size(); ++i) {
    if (names(violation.what, story.hosts[i].name)) {
      subject.hosts.insert(static_cast<HostIndex>(i));
    }
  }
  return subject;
}

std::optional<std::int64_t> number_after(std::string_view text, std::string_view word) {
  const std::size_t at = text.find(word);
  return at == text.npos ? std::nullopt : number_at(text, at + word.size());
}

bool names(std::string_view text, std::string_view id) {
  for (std::size_t at = text.find(id); at != text.npos; at = text.find(id, at + 1)) {
    const std::size_t end = at + id.size();
    const bool begins = at == 0 || !inside_id(text[at - 1]) || !inside_id(id.front());
    const bool ends = end == text.size() || !inside_id(text[end]) ||
                      (text[end] == '.' && (end + 1 == text.size() || !figure(text[end + 1])));
    if (begins && ends) {
      return true;
    }
  }
  return false;
}

std::vector<std::string> ids_in(std::string_view text) {
  std::vector<std::string> ids;
  for (std::size_t at = 0; at < text.size();) {
    std::size_t end = at;
    while (end < text.size() && (inside_id(text[end]) || text[end] == '/')) {
      ++end;
    }
    std::string_view word = text.substr(at, end - at);
    while (!word.empty() && (word.back() == '.' || word.back() == '/' || word.back() == '-')) {
      word.remove_suffix(1);
    }
    if (word.starts_with('/')) {  // use the last part of a path: "/v1/sessions/cart-user-10"
      word.remove_prefix(word.rfind('/') + 1);
    }
    const bool id = std::ranges::any_of(word, figure) && std::ranges::any_of(word, letter) &&
                    word.size() >= 3 && letter(word.front());
    if (id) {
      add_once(ids, std::string(word));
    }
    at = end + 1;
  }
  return ids;
}

}  // namespace story
