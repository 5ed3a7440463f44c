// Bytes as in binary.h, but each struct has its length in front, and all of its members. So a
// struct can grow at its end: a reader skips the members that it does not know, and those that the
// writer did not know keep their defaults.
#pragma once

#include <algorithm>

#include "system/rpc/binary.h"

namespace rpc {

// Whether the value has something that binary.h would leave out.
template <class T>
bool needs_sizes(const T& value) {
  bool needs = false;
  if constexpr (boost::describe::has_describe_members<T>::value) {
    boost::mp11::mp_for_each<detail::FirstMembers<T>>(
        [&](auto member) { needs = needs || needs_sizes(value.*member.pointer); });
    detail::for_each_later(value, [&](auto) { needs = true; });
  } else if constexpr (detail::IsVector<T>::value) {
    needs = std::ranges::any_of(value, [](const auto& element) { return needs_sizes(element); });
  }
  return needs;
}

template <class T>
void pack_sized(Writer& writer, const T& value) {
  if constexpr (boost::describe::has_describe_members<T>::value) {
    Writer members;
    boost::mp11::mp_for_each<detail::Members<T>>(
        [&](auto member) { pack_sized(members, value.*member.pointer); });
    writer.text(members.take());
  } else if constexpr (detail::IsVector<T>::value) {
    writer.integer(value.size());
    for (const auto& element : value) {
      pack_sized(writer, element);
    }
  } else {
    pack_into(writer, value);
  }
}

// REQUIRES: `value` has its defaults. Errors: CodecError, which names the member.
template <class T>
void unpack_sized(Reader& reader, T& value, const char* what) {
  if constexpr (boost::describe::has_describe_members<T>::value) {
    Reader members(reader.text(what));
    boost::mp11::mp_for_each<detail::Members<T>>([&](auto member) {
      if (!members.at_end()) {
        unpack_sized(members, value.*member.pointer, member.name);
      }
    });
  } else if constexpr (detail::IsVector<T>::value) {
    value.clear();
    for (std::size_t left = reader.count(what); left != 0; --left) {
      unpack_sized(reader, value.emplace_back(), what);
    }
  } else {
    unpack_from(reader, value, what);
  }
}

}  // namespace rpc
