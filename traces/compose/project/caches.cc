#include "traces/compose/project/caches.h"

#include <fnmatch.h>

#include <algorithm>

namespace compose {

Words usual_caches(const guests::Program& program) {
  Words patterns{
      "*/__pycache__/*",              // Python
      "*.pyc",                        // the same, with PYTHONPYCACHEPREFIX
      "*/node-compile-cache/*",       // Node.js
      "*/v8-compile-cache*/*",        // a package for Node.js
      "*/bootsnap/*",                 // Rails
      "*.php.bin",                    // PHP's OPcache
      "*/storage/framework/views/*",  // Laravel
      "*/bootstrap/cache/*",          // Laravel
      "*/var/cache/prod/*",           // Symfony
      "*/var/cache/dev/*",            // Symfony
      "*.jsa",                        // Java's class data sharing
  };
  constexpr std::string_view kOfNode = "NODE_COMPILE_CACHE=";
  for (const std::string& entry : program.environment.value_or(Words())) {
    if (entry.starts_with(kOfNode) && entry.size() > kOfNode.size()) {
      patterns.push_back("*" + entry.substr(kOfNode.size()) + "/*");
    }
  }
  return patterns;
}

bool is_cache(const Words& patterns, std::string_view path) {
  return std::ranges::any_of(patterns, [text = std::string(path)](const std::string& pattern) {
    return ::fnmatch(pattern.c_str(), text.c_str(), 0) == 0;
  });
}

}  // namespace compose
