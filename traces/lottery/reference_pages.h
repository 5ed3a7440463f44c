// The pages of docs/reference that follow from the program's own tables, as Markdown.
// `drawproof manual PAGE` prints one, and a test fails when its file differs.
#pragma once

#include <string>
#include <string_view>

namespace cli {

// Its first line says that it is generated, and by which command.
std::string reference_page(std::string_view name, std::string_view title, std::string_view body);
// For a cell of a table, or a line.
std::string markdown_text(std::string_view text);

std::string properties_page();
std::string faults_page();
std::string scenarios_page();

}  // namespace cli
