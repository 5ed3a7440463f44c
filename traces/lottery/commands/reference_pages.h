// The pages of docs/lottery that follow from the lottery's tables, as Markdown.
// `drawproof manual PAGE` prints one, and a test fails when its file differs.
#pragma once

#include <string>

namespace cli {

std::string properties_page();
std::string scenarios_page();

}  // namespace cli
