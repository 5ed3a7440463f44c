#include "system/bank/event_signature.h"

#include <algorithm>
#include <charconv>
#include <vector>

namespace bank {

std::string EventSignature::header_for(std::string_view body, std::int64_t now_s) const {
  const std::string time = std::to_string(now_s);
  return "t=" + time + ",v1=" + signer_.sign(time + "." + std::string(body));
}

bool EventSignature::verify(std::string_view header, std::string_view body,
                            std::int64_t now_s) const {
  constexpr std::int64_t kTolerance_s = 300;
  constexpr std::size_t kSignaturesMax = 4;
  std::int64_t time_s = 0;
  std::vector<std::string_view> signatures;
  while (!header.empty()) {
    const std::string_view part = header.substr(0, header.find(','));
    header.remove_prefix(std::min(part.size() + 1, header.size()));
    if (part.starts_with("t=")) {
      std::from_chars(part.begin() + 2, part.end(), time_s);
    } else if (part.starts_with("v1=") && signatures.size() < kSignaturesMax) {
      signatures.push_back(part.substr(3));
    }
  }
  if (time_s < now_s - kTolerance_s || time_s > now_s + kTolerance_s) {
    return false;
  }
  const std::string text = std::to_string(time_s) + "." + std::string(body);
  return std::ranges::any_of(
      signatures, [&](std::string_view signature) { return signer_.verify(text, signature); });
}

}  // namespace bank
