#include "system/serve/currency.h"

#include <filesystem>

#include "system/serve/secrets.h"

namespace serve {

std::string noted_currency(const std::string& folder) {
  const std::string file = folder + "/" + kCurrencyFile;
  return std::filesystem::exists(file) ? read_file(file).substr(0, 3) : "";
}

void note_currency(const std::string& folder, const std::string& currency) {
  replace_file(folder, kCurrencyFile, [&currency](const std::string&) { return currency + "\n"; });
}

void keep_currency(const std::string& folder, const std::string& currency) {
  const std::string noted = noted_currency(folder);
  if (!noted.empty() && noted != currency) {
    throw StartError(folder + "/" + kCurrencyFile + ": this lottery counts in " + noted +
                     ", not in " + currency + ". Start it with --currency " + noted);
  }
  if (noted.empty() && currency != "eur") {
    note_currency(folder, currency);
  }
}

}  // namespace serve
