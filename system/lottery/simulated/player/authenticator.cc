#include "system/lottery/simulated/player/authenticator.h"

#include "system/lottery/accounts/one_time_code.h"

namespace lottery {
namespace {

std::string from_base32(const std::string& key) {
  std::string bytes;
  std::uint32_t bits = 0;
  int count = 0;
  for (const char letter : key) {
    bits = bits << 5 | static_cast<std::uint32_t>(letter >= 'A' ? letter - 'A' : letter - '2' + 26);
    count += 5;
    if (count >= 8) {
      count -= 8;
      bytes += static_cast<char>(bits >> count);
    }
  }
  return bytes;
}

}  // namespace

std::string offered_key(const Browser& browser) {
  const std::vector<std::string> links = browser.links("otpauth:");
  return links.empty() ? "" : field(parse_form(links[0].substr(links[0].find('?') + 1)), "secret");
}

std::int64_t code_step_now(const env::Env& env) {
  return env::to_unix_us(env.wall_now()) / 1'000'000 / kCodeStep_s;
}

std::string authenticator_code(const std::string& key, std::int64_t step) {
  constexpr std::int64_t kNearby = 5;
  const std::string secret = from_base32(key);
  std::string code = one_time_code(secret, step);
  for (std::int64_t other = step - kNearby; other <= step + kNearby; ++other) {
    if (other != step && one_time_code(secret, other) == code) {
      return {};
    }
  }
  return code;
}

}  // namespace lottery
