// Events (env::EventRef) that are described structs, as bytes and as text. A namespace with such
// events says `using rpc::encode_event; using rpc::describe_event;`, and overloads the second where
// people need more than the members.
#pragma once

#include <string>

#include "system/rpc/binary.h"
#include "system/rpc/codec.h"

namespace rpc {

template <class T>
concept Event = requires {
  T::kEventName;
};

template <Event T>
std::string encode_event(const T& event) {
  return pack(event);
}

// Parses text that holds JSON, so that it is shown as JSON and not as a quoted string.
Json opened(const std::string& text);

std::string text_of(const Json& json);

template <Event T>
std::string describe_event(const T& event) {
  Json json = to_json(event);
  if constexpr (requires { event.body; }) {
    json["body"] = opened(event.body);
  }
  return text_of(json);
}

}  // namespace rpc
