#include "traces/terminal/markdown.h"

#include "system/text/text.h"

namespace terminal {

std::string reference_page(std::string_view name, std::string_view title, std::string_view body,
                           std::string_view folder) {
  return fmt::format("<!-- Generated: drawproof manual {0} >{3}/{0}.md -->\n# {1}\n\n{2}", name,
                     title, body, folder);
}

std::string markdown_text(std::string_view text) {
  return traces::escaped(std::string(text),
                         {{'\n', " "}, {'|', "\\|"}, {'<', "\\<"}, {'*', "\\*"}});
}

}  // namespace terminal
