#include "system/lottery/simulated/player/screen_reader.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

namespace lottery {
namespace {

using namespace std::string_view_literals;

constexpr std::array kBlocks{"p"sv,  "div"sv, "li"sv,   "tr"sv,      "h1"sv,     "h3"sv,
                             "h2"sv, "nav"sv, "form"sv, "summary"sv, "section"sv};
constexpr std::array kCells{"dd"sv, "td"sv, "span"sv, "label"sv, "button"sv};

std::string without_entities(std::string_view html) {
  static constexpr std::array<std::pair<std::string_view, char>, 6> kEntities{{{"&amp;", '&'},
                                                                               {"&lt;", '<'},
                                                                               {"&gt;", '>'},
                                                                               {"&quot;", '"'},
                                                                               {"&#39;", '\''},
                                                                               {"\u00a0", ' '}}};
  std::string text;
  for (;;) {
    const auto plain = std::ranges::find_if(html, [](char c) { return c == '&' || c == '\xC2'; });
    text.append(html.begin(), plain);
    html = {plain, html.end()};
    if (html.empty()) {
      return text;
    }
    const auto* entity = std::ranges::find_if(
        kEntities, [html](const auto& known) { return html.starts_with(known.first); });
    text += entity == kEntities.end() ? html.front() : entity->second;
    html.remove_prefix(entity == kEntities.end() ? 1 : entity->first.size());
  }
}

// `tag`, everywhere: what stands between the angle brackets.
std::string attribute_in(std::string_view tag, std::string_view name) {
  for (std::size_t at = tag.find("=\""); at != std::string_view::npos;
       at = tag.find("=\"", at + 1)) {
    if (at > name.size() && tag[at - name.size() - 1] == ' ' && tag.substr(0, at).ends_with(name)) {
      tag.remove_prefix(at + 2);
      return without_entities(tag.substr(0, tag.find('"')));
    }
  }
  return {};
}

std::string_view element_of(std::string_view tag) {
  tag.remove_prefix(tag.starts_with('/') ? 1 : 0);
  return tag.substr(0, tag.find(' '));
}

// Takes the text up to `end` off `html`, and `end` with it.
std::string_view take_until(std::string_view& html, char end) {
  const std::string_view taken = html.substr(0, html.find(end));
  html.remove_prefix(std::min(taken.size() + 1, html.size()));
  return taken;
}

// Takes the content of an element that has just begun off `html`, and its end.
void skip_element(std::string_view& html, std::string_view element) {
  for (int open = 1; open > 0 && !html.empty();) {
    take_until(html, '<');
    const std::string_view tag = take_until(html, '>');
    if (element_of(tag) == element) {
      open += tag.starts_with('/') ? -1 : 1;
    }
  }
}

// Lines neither begin nor end with a space, and none is empty.
void say_aloud(std::string& text, std::string_view words) {
  for (const char c : words) {
    if (c == '\n' && text.ends_with(' ')) {
      text.pop_back();
    }
    const bool is_pause = text.empty() || text.back() == ' ' || text.back() == '\n';
    if (!is_pause || (c != ' ' && c != '\n')) {
      text += c;
    }
  }
}

void note_field(HeardPage& page, std::string_view tag) {
  const bool is_chosen = attribute_in(tag, "type") != "radio" || tag.ends_with(" checked");
  if (!page.forms.empty() && is_chosen) {
    page.forms.back().fields.emplace(attribute_in(tag, "name"), attribute_in(tag, "value"));
  }
}

void begin_element(HeardPage& page, std::string_view tag, std::string_view& rest) {
  const std::string_view element = element_of(tag);
  const std::string role = attribute_in(tag, "role");
  const std::string label = attribute_in(tag, "aria-label");
  if (element == "head" || !label.empty() || attribute_in(tag, "aria-hidden") == "true") {
    say_aloud(page.text, label + " ");
    skip_element(rest, element);
  } else if ((role == "alert" || role == "status") && !rest.starts_with("</")) {
    say_aloud(page.text, role == "alert" ? "Alert: " : "Status: ");
  } else if (element == "a") {
    say_aloud(page.text, " [" + attribute_in(tag, "href") + "] ");
  } else if (element == "form") {
    page.forms.push_back({attribute_in(tag, "action"), {}});
  } else if (element == "input") {
    note_field(page, tag);
  }
}

}  // namespace

HeardPage read_aloud(std::string_view html) {
  HeardPage page;
  while (!html.empty()) {
    say_aloud(page.text, without_entities(take_until(html, '<')));
    const std::string_view tag = take_until(html, '>');
    const bool begins = !tag.starts_with('/');
    if (std::ranges::count(kBlocks, element_of(tag)) != 0) {
      say_aloud(page.text, "\n");
    } else if (begins && std::ranges::count(kCells, element_of(tag)) != 0) {
      say_aloud(page.text, " ");
    }
    if (begins) {
      begin_element(page, tag, html);
    }
  }
  say_aloud(page.text, "\n");
  return page;
}

}  // namespace lottery
