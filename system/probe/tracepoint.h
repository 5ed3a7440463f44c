// Shows a value to the monitors of a simulation:
//
//   probe::tracepoint(raft::Returned{core});
//
// Unlike an event it is not encoded, logged or part of the digest, so it may be frequent and may
// refer to live objects. Outside of a TracepointScope it costs its argument and the read of one
// pointer.
//
// Concurrency: while a scope lives, tracepoints are passed on its thread only.
#pragma once

#include <functional>
#include <utility>

namespace probe {

// A view of the value; valid only during the call that received it.
class Tracepoint {
 public:
  template <class Value>
  explicit Tracepoint(const Value* value) : value_(value), type_(&kType<Value>) {}

  // Null if the value has another type.
  template <class Value>
  const Value* as() const {
    if (type_ != &kType<Value>) {
      return nullptr;
    }
    was_read_ = true;
    return static_cast<const Value*>(value_);
  }

  // Equal for values of the same type.
  const void* type() const { return type_; }
  // Whether as() has returned the value since the last call.
  bool was_read() const { return std::exchange(was_read_, false); }

 private:
  template <class Value>
  static constexpr char kType = 0;

  const void* value_;
  const char* type_;
  mutable bool was_read_ = false;
};

// While it lives, `listener` receives every tracepoint, and must not change what it is shown.
// Scopes nest: only the innermost one listens.
class TracepointScope {
 public:
  using Listener = std::function<void(const Tracepoint&)>;

  explicit TracepointScope(Listener listener)
      : listener_(std::move(listener)), outer_(std::exchange(innermost_, &listener_)) {}
  ~TracepointScope() { innermost_ = outer_; }
  TracepointScope(const TracepointScope&) = delete;
  TracepointScope& operator=(const TracepointScope&) = delete;

  static const Listener* innermost() { return innermost_; }

 private:
  static inline constinit const Listener* innermost_ = nullptr;

  const Listener listener_;
  const Listener* const outer_;
};

template <class Value>
void tracepoint(const Value& value) {
  if (const TracepointScope::Listener* const listener = TracepointScope::innermost()) {
    (*listener)(Tracepoint(&value));
  }
}

}  // namespace probe
