#include "properties/lottery/generators/pick.h"

namespace properties::pick {

rc::Gen<std::int64_t> count(std::int64_t low, std::int64_t high) {
  return rc::gen::resize(rc::kNominalSize, rc::gen::inRange(low, high + 1));
}

rc::Gen<std::int64_t> any(std::int64_t low, std::int64_t high) {
  return rc::gen::noShrink(count(low, high));
}

rc::Gen<std::int64_t> between(std::int64_t low, std::int64_t high) {
  return rc::gen::shrink(any(low, high), [low](std::int64_t value) {
    return value == low ? rc::Seq<std::int64_t>() : rc::seq::just(low);
  });
}

rc::Gen<bool> percent(std::int64_t share) {
  return rc::gen::shrink(
      rc::gen::map(any(0, 99), [share](std::int64_t value) { return value < share; }),
      [](bool value) { return value ? rc::seq::just(false) : rc::Seq<bool>(); });
}

}  // namespace properties::pick
