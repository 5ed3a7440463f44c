// Values that are stored once, so that they can be compared by address and named by a hash.
#pragma once

#include <cstdint>
#include <map>
#include <unordered_map>

#include "properties/model/parts.h"
#include "system/rpc/binary.h"

namespace purchases {

using Id = std::uint64_t;  // a hash of the value, so the same in all processes

template <class T>
struct Known {
  Id id = 0;
  T value;
};

template <class T>
class Catalogue {
 public:
  // Ownership: `parts` outlives this.
  explicit Catalogue(exhaustive::Parts& parts) : parts_(parts) {}

  const Known<T>* of(const T& value) { return at(parts_.put(rpc::pack(value))); }
  const Known<T>* at(Id id) {
    auto found = known_.find(id);
    if (found == known_.end()) {
      found = known_.emplace(id, Known<T>{id, rpc::unpack<T>(parts_.get(id))}).first;
    }
    return &found->second;
  }

 private:
  exhaustive::Parts& parts_;
  std::unordered_map<Id, Known<T>> known_;
};

// The results of a function of two ids.
template <class Result>
class Memo {
 public:
  template <class Compute>
  const Result& of(Id a, Id b, const Compute& compute) {
    const auto found = results_.find({a, b});
    return found != results_.end() ? found->second
                                   : results_.emplace(Key{a, b}, compute()).first->second;
  }

 private:
  using Key = std::pair<Id, Id>;
  struct Mix {
    std::size_t operator()(const Key& key) const { return key.first + (31 * key.second); }
  };
  std::unordered_map<Key, Result, Mix> results_;
};

}  // namespace purchases
