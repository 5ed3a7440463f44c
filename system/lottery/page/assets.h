// The files of the lottery's page, compiled in.
#pragma once

#include <string>
#include <string_view>

namespace script {
class Program;
}

namespace lottery {

inline constexpr std::string_view kAssets = "/assets/";

std::string_view page_model();  // the text of page_model.js
std::string_view page_views();  // ... of all views*.js, which only servers run
std::string_view site_script();
std::string_view site_style();
std::string_view check_script();

// Compiled at the first call.
const script::Program& compiled_page_model();
const script::Program& compiled_page_views();

// What browsers may load. The path changes with the content, so they may keep it for ever.
struct Asset {
  std::string path;  // kAssets, its name, and the first digits of its SHA-256
  std::string_view type;
  std::string_view text;
};

// Null when there is none at this path.
const Asset* find_asset(std::string_view path);
// `name`: page_model.js, site.js, check.js or site.css.
const std::string& asset_path(std::string_view name);
const std::string& page_model_path();

}  // namespace lottery
