// What one run has reached: the features that guide the search, each with its first time and host.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

namespace simnet {
class World;
}

namespace fuzz {

struct Feature {
  enum class Kind : std::uint8_t {
    probe,
    pair,   // of probes that one host hits one after the other
    state,  // an abstract state that the system reports
  };
  static constexpr std::size_t kKinds = 3;

  std::uint64_t id = 0;  // of a probe: simnet::hash_bytes() of its name
  Kind kind = Kind::probe;
  std::int64_t at_ms = 0;
  std::uint32_t host = 0;  // simnet::host_label(); 0: no task of a host was running
  bool operator==(const Feature&) const = default;
};

class Coverage {
 public:
  // What is reached before `from_ms` does not count.
  explicit Coverage(std::int64_t from_ms = INT64_MAX) : from_ms_(from_ms) {}
  void begin_at(std::int64_t from_ms) { from_ms_ = from_ms; }

  void reached(const simnet::World& world, std::string_view probe);
  void in_state(const simnet::World& world, std::uint64_t state);

  const std::vector<Feature>& features() const { return features_; }
  // Their names, each with the count 1.
  const std::map<std::string, std::uint64_t>& probes() const { return probes_; }

 private:
  bool add(const simnet::World& world, Feature::Kind kind, std::uint64_t id);

  std::int64_t from_ms_;
  std::vector<Feature> features_;
  std::unordered_set<std::uint64_t> known_;
  std::map<std::string, std::uint64_t> probes_;
  std::map<std::uint32_t, std::uint64_t> last_probes_;  // by the id of the host
  std::optional<std::uint64_t> last_state_;             // a state counts when it is entered
};

}  // namespace fuzz
