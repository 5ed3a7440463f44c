// The source of every random choice of the world. A choice has a label (purpose, place, thing,
// occurrence), and its number is a hash of (seed, label). An additional choice therefore never
// changes the others. A run can also be driven by
//   - a recorded tape: it gives the numbers for some labels, all others come from the seed. A full
//     tape replays a run. A part of one can still be used after the program was changed;
//   - the bytes of a fuzzer, which are consumed in the order of the choices. When they are used up,
//     every choice is the plain one (no fault, no jitter).
// Small numbers are the plain choices: 0 means "does not happen" or "the smallest value".
#pragma once

#define XXH_INLINE_ALL  // a call would cost as much as hashing so few bytes
#include <xxhash.h>

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "simnet/random.h"
#include "simnet/time.h"

namespace simnet {

// The name of a kind of choice with its hash (FNV-1a, 64 bits).
class Purpose {
 public:
  constexpr Purpose(std::string_view name) : name_(name), hash_(hash_of(name)) {}  // NOLINT
  constexpr Purpose(const char* name) : Purpose(std::string_view(name)) {}         // NOLINT
  constexpr std::string_view name() const { return name_; }
  constexpr std::uint64_t hash() const { return hash_; }

 private:
  static constexpr std::uint64_t hash_of(std::string_view name) {
    std::uint64_t hash = 0xcbf29ce484222325ULL;
    for (const char c : name) {
      hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3ULL;
    }
    return hash;
  }
  std::string_view name_;
  std::uint64_t hash_;
};

// What a host is called in labels: a hash of its name. A host that is added later changes no
// choice of the others, because no choice knows its number. Limit: two hosts whose labels are equal
// (one pair of names in four thousand million) share their choices.
std::uint32_t host_label(std::string_view host);

struct Label {
  Purpose purpose;
  // place_of(): the labels of the two hosts of a link, or the label of a host and its incarnation.
  std::uint64_t place = 0;
  std::uint64_t thing = 0;       // for example a file; 0 if there is only one
  std::uint64_t occurrence = 0;  // counts per purpose, place and thing
};

constexpr std::uint64_t place_of(std::uint32_t a, std::uint32_t b) {
  return (static_cast<std::uint64_t>(a) << 32) | b;
}

class Tape {
 public:
  // One choice that was made.
  struct Entry {
    std::string purpose;
    std::uint64_t place;
    std::uint64_t thing;
    std::uint64_t occurrence;
    std::uint64_t number;
    bool operator==(const Entry&) const = default;
  };

  explicit Tape(std::uint64_t seed) : first_seed_(seed), seed_(seed) {}

  // A uniform number in [0, 2^64).
  std::uint64_t draw(const Label& label) {
    ++draws_;
    return plain_ ? from_seed(label) : special(label);
  }
  // The same for a label that is drawn again and again, and must keep its number after a reseed.
  std::uint64_t draw_lasting(const Label& label);
  // Uniform in [0, bound); 0 for bound 0.
  std::uint64_t below(const Label& label, std::uint64_t bound) {
    return simnet::below(draw(label), bound);
  }
  // True with a probability of `numerator` / `denominator`. If `numerator` is 0, no choice is made.
  bool chance(const Label& label, std::uint64_t numerator, std::uint64_t denominator) {
    return numerator != 0 && simnet::ratio(~draw(label), numerator, denominator);
  }
  std::uint64_t draws() const { return draws_; }

  // Keeps every choice from now on in recorded().
  void record();
  const std::vector<Entry>& recorded() const { return recorded_; }
  // From now on, the choices with these labels get these numbers.
  void replay(const std::vector<Entry>& entries);
  // How many of the entries to replay no choice has asked for yet.
  std::size_t unmatched() const { return overrides_.size() - matched_ + reseeds_.size(); }
  // From now on, choices without an entry to replay are made from these bytes, two bytes each.
  void drive(std::vector<std::uint8_t> bytes);
  // From now on, choices are made as if the world had another seed: the same past gets another
  // future. Each `future` gives another one; 0 is the world's own.
  void turn(std::uint64_t future) {
    future_ = future;
    seed_ = first_seed_ + future_ * 0x9e3779b97f4a7c15ULL + branch_;
  }
  // A tape entry that changes the seed of all choices from this virtual time on.
  static Entry reseed_at(std::uint64_t at_ms, std::uint64_t number) {
    return {std::string(kReseed), 0, 0, at_ms, number};
  }
  static bool is_reseed(const Entry& entry) {
    return entry.purpose == kReseed && entry.place == 0 && entry.thing == 0;
  }
  // The world calls it before each event.
  void advance_to(Time now) {
    if (now >= next_reseed_) [[unlikely]] {
      reseed(now);
    }
  }

 private:
  static constexpr std::string_view kReseed = "reseed";

  using Key = std::tuple<std::uint64_t, std::uint64_t, std::uint64_t, std::uint64_t>;
  struct Override {
    std::uint64_t number;
    bool asked = false;
  };

  std::uint64_t from_seed(const Label& label) const {
    const std::array<std::uint64_t, 4> input{label.purpose.hash(), label.place, label.thing,
                                             label.occurrence};
    return XXH3_64bits_withSeed(input.data(), sizeof input, seed_);
  }
  std::uint64_t special(const Label& label);
  std::uint64_t choose(const Label& label);
  void reseed(Time now);

  const std::uint64_t first_seed_;
  std::uint64_t seed_;
  bool plain_ = true;  // neither recorded nor replayed nor driven
  bool recording_ = false;
  bool driven_ = false;
  std::uint64_t draws_ = 0;
  std::vector<Entry> recorded_;
  std::map<Key, Override> overrides_;
  std::size_t matched_ = 0;
  std::vector<std::uint8_t> bytes_;
  std::size_t next_byte_ = 0;
  std::uint64_t future_ = 0;
  std::uint64_t branch_ = 0;               // the number of the last reseed that has come
  std::map<Time, std::uint64_t> reseeds_;  // those still to come
  Time next_reseed_ = Time::max();
};

// For reports: "net jitter app-1>db-1 #17 = " and the number in hexadecimal. A host whose name is
// not among `host_names` is shown by its label.
std::string to_string(const Tape::Entry& entry, const std::vector<std::string>& host_names);

}  // namespace simnet
