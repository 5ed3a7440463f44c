#include "simnet/tape.h"

#include <algorithm>
#include <cstdio>
#include <utility>

namespace simnet {

void Tape::record() {
  recording_ = true;
  plain_ = false;
}

void Tape::replay(const std::vector<Entry>& entries) {
  for (const Entry& entry : entries) {
    if (is_reseed(entry)) {
      constexpr std::uint64_t kLatest_ms = INT64_MAX / 1'000'000;
      const std::chrono::milliseconds at(std::min(entry.occurrence, kLatest_ms));
      reseeds_[Time(at)] = entry.number;
      next_reseed_ = reseeds_.begin()->first;
      continue;
    }
    const Purpose purpose(entry.purpose);
    overrides_.insert_or_assign(Key{purpose.hash(), entry.place, entry.thing, entry.occurrence},
                                Override{entry.number});
    plain_ = false;
  }
}

std::uint64_t Tape::draw_lasting(const Label& label) {
  seed_ -= branch_;
  const std::uint64_t number = draw(label);
  seed_ += branch_;
  return number;
}

void Tape::reseed(Time now) {
  while (!reseeds_.empty() && reseeds_.begin()->first <= now) {
    branch_ = reseeds_.extract(reseeds_.begin()).mapped();
  }
  next_reseed_ = reseeds_.empty() ? Time::max() : reseeds_.begin()->first;
  turn(future_);
}

void Tape::drive(std::vector<std::uint8_t> bytes) {
  bytes_ = std::move(bytes);
  next_byte_ = 0;
  driven_ = true;
  plain_ = false;
}

std::uint64_t Tape::special(const Label& label) {
  const std::uint64_t number = choose(label);
  if (recording_) {
    recorded_.push_back(
        {std::string(label.purpose.name()), label.place, label.thing, label.occurrence, number});
  }
  return number;
}

std::uint64_t Tape::choose(const Label& label) {
  if (!overrides_.empty()) {
    const auto found =
        overrides_.find(Key{label.purpose.hash(), label.place, label.thing, label.occurrence});
    if (found != overrides_.end()) {
      matched_ += found->second.asked ? 0 : 1;
      found->second.asked = true;
      return found->second.number;
    }
  }
  if (!driven_) {
    return from_seed(label);
  }
  if (bytes_.size() - next_byte_ < 2) {
    return 0;
  }
  const std::uint64_t high = bytes_[next_byte_++];
  const std::uint64_t low = bytes_[next_byte_++];
  return (high << 56) | (low << 48);
}

std::uint32_t host_label(std::string_view host) {
  return static_cast<std::uint32_t>(XXH3_64bits(host.data(), host.size()) >> 32);
}

std::string to_string(const Tape::Entry& entry, const std::vector<std::string>& host_names) {
  const auto name_of = [&](std::uint64_t label) {
    const auto host = std::find_if(
        host_names.begin(), host_names.end(),
        [&](const std::string& name) { return label != 0 && host_label(name) == label; });
    return host != host_names.end() ? *host : std::to_string(label);
  };
  const std::uint64_t a = entry.place >> 32;
  const std::uint64_t b = entry.place & 0xffffffffU;
  std::string text = entry.purpose + " " + (a != 0 ? name_of(a) + ">" : "") + name_of(b);
  if (entry.thing != 0) {
    text += " of " + std::to_string(entry.thing);
  }
  std::array<char, 24> number{};
  std::snprintf(number.data(), number.size(), "%016llx",
                static_cast<unsigned long long>(entry.number));
  return text + " #" + std::to_string(entry.occurrence) + " = " + number.data();
}

}  // namespace simnet
