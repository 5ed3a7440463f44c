#include "system/probe/probe.h"

#include <utility>

namespace probe {
namespace {

// Indexed by the number of the probe. It is a function's static object, because the probes of other
// translation units may register before the globals of this one exist.
std::vector<std::string_view>& registered() {
  static std::vector<std::string_view> names;
  return names;
}

}  // namespace

namespace detail {

constinit Counts* counts = nullptr;

Site::Site(std::string_view name) : number_(registered().size()) { registered().push_back(name); }

}  // namespace detail

std::vector<std::string_view> names() {
  std::vector<std::string_view> sorted = registered();
  std::ranges::sort(sorted);
  return sorted;
}

Counts::Counts() : counts_(registered().size()) {}

std::map<std::string, std::uint64_t> Counts::by_name() const {
  std::map<std::string, std::uint64_t> result;
  for (std::size_t number = 0; number < counts_.size(); ++number) {
    result.emplace(registered()[number], counts_[number]);
  }
  return result;
}

void Counts::watch(std::string_view name, std::function<void()> on_hit) {
  const auto found = std::ranges::find(registered(), name);
  if (found != registered().end()) {
    watched_[static_cast<std::size_t>(found - registered().begin())] = std::move(on_hit);
  }
}

void Counts::tell(std::size_t number) {
  if (on_any_) {
    on_any_(registered()[number]);
  }
  if (const auto watched = watched_.find(number); watched != watched_.end()) {
    watched->second();
  }
}

Recording::Recording(Counts& counts) : before_(std::exchange(detail::counts, &counts)) {}

Recording::~Recording() { detail::counts = before_; }

}  // namespace probe
