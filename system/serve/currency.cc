#include "system/serve/currency.h"

#include <filesystem>

#include "system/serve/secrets.h"

namespace serve {

void keep_currency(const std::string& folder, const std::string& currency) {
  const std::string file = folder + "/currency";
  if (std::filesystem::exists(file)) {
    const std::string noted = read_file(file).substr(0, 3);
    if (noted != currency) {
      throw StartError(file + ": this lottery counts in " + noted + ", not in " + currency +
                       ". Start it with --currency " + noted);
    }
  } else if (currency != "eur") {
    replace_file(folder, "currency", [&currency](const std::string&) { return currency + "\n"; });
  }
}

}  // namespace serve
