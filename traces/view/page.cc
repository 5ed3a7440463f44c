#include "traces/view/page.h"

#include "faults/input.h"
#include "traces/story/words.h"
#include "system/text/text.h"
#include "traces/view/assets.h"

namespace view {
namespace {

// Replaces {{name}} in the template by `text`. REQUIRES: {{name}} occurs in the page.
void fill(std::string& page, std::string_view name, std::string_view text) {
  const std::string mark = "{{" + std::string(name) + "}}";
  page.replace(page.find(mark), mark.size(), text);
}

std::string title(const story::Story& story) {
  const std::string run = story.recipe.scenario +
                          (story.recipe.is_branch ? ", branch of seed " : ", seed ") +
                          std::to_string(story.recipe.seed);
  return story.violations.empty() ? run : story.violations.front().property + " in " + run;
}

}  // namespace

std::string html_text(std::string_view text) {
  return traces::escaped(text, {{'<', "&lt;"}, {'>', "&gt;"}, {'&', "&amp;"}});
}

// Fills the template from its end to its beginning, so that no search for a {{name}} can find one
// in a text that was filled in before.
std::string page(const story::Story& story) {
  std::string page(page_html());
  fill(page, "script", std::string(story::words_script()) + std::string(page_script()));
  fill(page, "data", packed(page_data(story)));
  fill(page, "style", page_css());
  fill(page, "title", html_text(title(story)));
  return page;
}

}  // namespace view
