// What seals a draw, computed from its tickets by the specification, and the hashes that its
// numbers follow from.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/protocol/game.h"

namespace properties {

// 64 lower-case digits.
std::string sha256_hex(std::string_view bytes);

struct Ticket {
  std::int64_t number = 0;
  std::int64_t price = 0;
  std::string purchase;
  std::string owner;
  std::string choice;
};

struct Manifest {
  std::int64_t count = 0;
  std::int64_t sum = 0;
  std::string root;  // hex
};

// REQUIRES: the tickets are in the order of their numbers.
Manifest manifest_of(const std::vector<Ticket>& tickets);

bool is_hash(std::string_view hex);  // 64 lower-case digits
std::string from_hex(std::string_view hex);

// The 32 bytes of SHA-256 over `bytes` and the number of the block, as 4 bytes.
std::string chained_hash(const std::string& bytes, std::uint64_t block);

// How a result is sealed before it is published: AES-256-GCM with this key and a nonce of zeros,
// and the tag behind the text; all in hex.
std::string key_of_result(std::string_view draw, std::string_view seed);
std::string encrypted(std::string_view text, std::string_view key);

// Whether hashing `value` (hex) `times` times gives `known` (hex).
bool leads_to(std::string_view value, std::int64_t times, std::string_view known);
// The same for the beacon of a draw. Of a public one, every text of 96 digits may be the value.
bool may_be_value(std::string_view value, const lottery::BeaconRound& beacon);
// When that value is published, in microseconds of Unix time.
std::int64_t moment_of(const lottery::BeaconRound& beacon);

}  // namespace properties
