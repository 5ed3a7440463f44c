#include "properties/lottery/monitors/subscriptions.h"

#include <algorithm>
#include <utility>

#include "system/probe/invariant.h"

namespace properties {

Subscriptions::Type& Subscriptions::type_of(const probe::Tracepoint& point) {
  auto found = std::ranges::find(types_, point.type(), &Type::id);
  if (found == types_.end()) {
    return types_.emplace_back(Type{point.type(), 0, {}});
  }
  if (found != types_.begin() && found->passed > (found - 1)->passed) {
    std::swap(*found, *(found - 1));
    --found;
  }
  return *found;
}

void Subscriptions::deliver(const Monitor::Context& context, const probe::Tracepoint& point) {
  Type& type = type_of(point);
  ++type.passed;
  if ((type.passed & (type.passed - 1)) != 0) {  // no power of two
    for (Monitor* const monitor : type.subscribers) {
      monitor->on_tracepoint(context, point);
    }
    return;
  }
  std::vector<Monitor*> readers;
  for (Monitor* const monitor : monitors_) {
    monitor->on_tracepoint(context, point);
    if (point.was_read()) {
      readers.push_back(monitor);
    }
  }
  invariant(type.passed == 1 || readers == type.subscribers,
            "a monitor asks for the same types of tracepoints whatever its state");
  type.subscribers = std::move(readers);
}

}  // namespace properties
