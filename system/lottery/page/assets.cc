#include "system/lottery/page/assets.h"

#include <algorithm>
#include <stdexcept>
#include <vector>

#include "system/lottery/protocol/sha256.h"
#include "system/script/script.h"

namespace lottery {
namespace {

constexpr std::string_view kScript = "text/javascript; charset=utf-8";

// "/assets/site-0123456789abcdef.js" for site.js.
std::string path_of(std::string_view name, std::string_view text) {
  constexpr std::size_t kDigits = 16;
  const std::size_t point = name.rfind('.');
  return std::string(kAssets) + std::string(name.substr(0, point)) + "-" +
         hex_of(sha256(text)).substr(0, kDigits) + std::string(name.substr(point));
}

const std::vector<Asset>& assets() {
  static const std::vector<Asset> all{
      {path_of("page_model.js", page_model()), kScript, page_model()},
      {path_of("site.js", site_script()), kScript, site_script()},
      {path_of("check.js", check_script()), kScript, check_script()},
      {path_of("site.css", site_style()), "text/css; charset=utf-8", site_style()}};
  return all;
}

}  // namespace

const script::Program& compiled_page_model() {
  static const script::Program program("page_model.js", page_model());
  return program;
}

const script::Program& compiled_page_views() {
  static const script::Program program("views.js", page_views());
  return program;
}

const Asset* find_asset(std::string_view path) {
  const auto found = std::ranges::find(assets(), path, &Asset::path);
  return found == assets().end() ? nullptr : &*found;
}

const std::string& asset_path(std::string_view name) {
  const std::string beginning = std::string(kAssets) + std::string(name.substr(0, name.find('.')));
  for (const Asset& asset : assets()) {
    if (asset.path.starts_with(beginning + "-") &&
        asset.path.ends_with(name.substr(name.find('.')))) {
      return asset.path;
    }
  }
  throw std::logic_error("there is no such file");
}

const std::string& page_model_path() {
  static const std::string& path = asset_path("page_model.js");
  return path;
}

}  // namespace lottery
