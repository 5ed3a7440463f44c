#include "traces/fuzz/search/variety.h"

#include <bit>
#include <set>
#include <string>

#include "simnet/random.h"

namespace fuzz {
namespace {

void add_traits(const faults::Json& value, simnet::StreamKey name, bool is_in_list,
                std::set<std::uint64_t>& traits) {
  if (value.is_object()) {
    for (auto member = value.begin(); member != value.end(); ++member) {
      add_traits(*member, name.child(member.key()), is_in_list, traits);
    }
  } else if (value.is_array()) {
    for (const faults::Json& element : value) {
      add_traits(element, name, true, traits);
    }
  } else if (value.is_string()) {
    traits.insert(name.child(value.get_ref<const std::string&>()).at(0));
  } else if (value.is_boolean()) {
    traits.insert(name.at(value.get<bool>() ? 1 : 0));
  } else if (value.is_number_integer() && !is_in_list) {
    traits.insert(name.at(static_cast<std::uint64_t>(std::bit_width(value.get<std::uint64_t>()))));
  }
}

}  // namespace

std::vector<std::uint64_t> traits_of(const faults::Json& configuration) {
  std::set<std::uint64_t> traits;
  add_traits(configuration, simnet::StreamKey(0), false, traits);
  return {traits.begin(), traits.end()};
}

std::uint64_t Variety::score(const std::vector<std::uint64_t>& traits) const {
  constexpr std::uint64_t kOfNew = std::uint64_t{1} << 48;
  std::uint64_t sum = 0;
  for (const std::uint64_t trait : traits) {
    const auto known = runs_.find(trait);
    const std::uint64_t runs = 1 + (known == runs_.end() ? 0 : known->second);
    sum += kOfNew / runs / runs;
  }
  return sum;
}

void Variety::add(const std::vector<std::uint64_t>& traits) {
  for (const std::uint64_t trait : traits) {
    ++runs_[trait];
  }
}

}  // namespace fuzz
