#include "simnet/containers/images/image_name.h"

#include <algorithm>
#include <cctype>

namespace images {
namespace {

struct NameParts {
  std::string host;
  std::string repository_and_tag;
  std::string digest;
};

NameParts parts_of_name(std::string name) {
  NameParts parts;
  if (const std::size_t at = name.find('@'); at != std::string::npos) {
    parts.digest = name.substr(at + 1);
    name.resize(at);
  }
  if (const std::size_t slash = name.find('/'); slash != std::string::npos) {
    const std::string first = name.substr(0, slash);
    if (first == "localhost" || first.find_first_of(".:") != std::string::npos) {
      parts.host = first;
      name.erase(0, slash + 1);
    }
  }
  if (constexpr std::string_view kOfficial = "library/"; name.starts_with(kOfficial)) {
    name.erase(0, kOfficial.size());
  }
  parts.repository_and_tag = name.find(':') == std::string::npos ? name + ":latest" : name;
  return parts;
}

bool is_letter_or_digit(unsigned char c) { return std::isalnum(c) != 0; }

}  // namespace

bool is_valid_name(const std::string& name) {
  constexpr std::size_t kLongest_bytes = 512;
  return !name.empty() && name.size() <= kLongest_bytes && is_letter_or_digit(name.front()) &&
         std::ranges::all_of(name, [](char c) {
           return is_letter_or_digit(c) ||
                  std::string_view("._-/:@").find(c) != std::string_view::npos;
         });
}

bool is_same_image(const std::string& wanted, const std::string& listed) {
  const NameParts a = parts_of_name(wanted);
  const NameParts b = parts_of_name(listed);
  if (!a.digest.empty()) {
    return a.digest == b.digest;
  }
  return b.digest.empty() && a.repository_and_tag == b.repository_and_tag &&
         (a.host.empty() || b.host.empty() || a.host == b.host);
}

std::string file_name_for(const std::string& name) {
  constexpr std::size_t kLongest_bytes = 200;
  std::string file = name.substr(0, kLongest_bytes);
  std::ranges::replace_if(file, [](char c) { return c == '/' || c == ':' || c == '@'; }, '-');
  return file + ".tar";
}

}  // namespace images
