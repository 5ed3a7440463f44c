// For the generated pages of docs/.
#pragma once

#include <string>
#include <string_view>

namespace terminal {

// Its first line says that it is generated, and by which command.
std::string reference_page(std::string_view name, std::string_view title, std::string_view body,
                           std::string_view folder = "docs/reference");
// For a cell of a table, or a line.
std::string markdown_text(std::string_view text);

}  // namespace terminal
