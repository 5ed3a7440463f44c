// JSON encoding of structs described with Boost.Describe: described once, encoded
// in member order. Decoding is strict: a missing or unknown member, or a value of
// another type, is an error that names the member. nlohmann::ordered_json keeps
// the order, so equal values have equal bytes and may enter a digest.
//
// A struct that has grown says by `kFirstMembers` how many members its first release had. The later
// ones are written only if they differ from their default, and may be missing. So what does not use
// them has the bytes that it always had.
//
// Limits:
// - Members are integers, strings, booleans, vectors and described structs; there is no floating
//   point.
//
// Decisions:
// - There are two encodings. Clients and people get JSON. Log entries, calls between servers and
//   digests are packed, because the names of the members would cost more than the members.
// - Decoding is strict because it is safer to refuse a user's message than to understand half of
//   it. Between servers, whose releases may differ, structs can grow.
#pragma once

#include <boost/describe.hpp>
#include <boost/mp11.hpp>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "system/rpc/json_text.h"

namespace rpc {

using Json = nlohmann::ordered_json;

// The text of a decode error names the struct's member.
class CodecError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// A T that is encoded and decoded with only the members whose names `Filter::has` accepts.
template <class T, class Filter>
struct Part : T {};

namespace detail {

template <class T>
inline constexpr bool kHasMembers = boost::describe::has_describe_members<T>::value;
template <class T, class Filter>
inline constexpr bool kHasMembers<Part<T, Filter>> = true;

template <class T>
struct IsVector : std::false_type {};
template <class T>
struct IsVector<std::vector<T>> : std::true_type {};

template <class T>
using Members = boost::describe::describe_members<T, boost::describe::mod_any_access>;

template <class T>
struct Growth {
  using First = Members<T>;
  using Later = boost::mp11::mp_list<>;
};
template <class T>
  requires requires { T::kFirstMembers; }
struct Growth<T> {
  using First = boost::mp11::mp_take_c<Members<T>, T::kFirstMembers>;
  using Later = boost::mp11::mp_drop_c<Members<T>, T::kFirstMembers>;
};
template <class T, class Filter>
struct Growth<Part<T, Filter>> {
  template <class Member>
  using IsKept = std::bool_constant<Filter::has(Member::name)>;
  using First = boost::mp11::mp_copy_if<typename Growth<T>::First, IsKept>;
  using Later = boost::mp11::mp_copy_if<typename Growth<T>::Later, IsKept>;
};
template <class T>
using FirstMembers = typename Growth<T>::First;
template <class T>
using LaterMembers = typename Growth<T>::Later;

// Calls `visit` for each later member that differs from its default.
template <class T, class Visit>
void for_each_later(const T& value, Visit&& visit) {
  boost::mp11::mp_for_each<LaterMembers<T>>([&](auto member) {
    if (value.*member.pointer != T{}.*member.pointer) {
      visit(member);
    }
  });
}
template <class T, class Visit>
void for_each_written(const T& value, Visit&& visit) {
  boost::mp11::mp_for_each<FirstMembers<T>>(visit);
  for_each_later(value, visit);
}

// Where a value stands in a text. Only an error needs it as a string.
struct Place {
  const Place* outer;
  std::string_view name;
  bool skips_unknown = outer != nullptr && outer->skips_unknown;

  std::string text() const {
    return outer == nullptr ? std::string(name) : outer->text() + std::string(name);
  }
  [[noreturn]] void fail(const char* what) const { throw CodecError(text() + ": " + what); }
};

}  // namespace detail

// Whether the struct has no members to encode.
template <class T>
inline constexpr bool kIsEmpty = boost::mp11::mp_empty<
    boost::mp11::mp_append<detail::FirstMembers<T>, detail::LaterMembers<T>>>::value;

template <class T>
Json to_json(const T& value) {
  if constexpr (detail::kHasMembers<T>) {
    Json object = Json::object();
    detail::for_each_written(
        value, [&](auto member) { object[member.name] = to_json(value.*member.pointer); });
    return object;
  } else if constexpr (detail::IsVector<T>::value) {
    Json array = Json::array();
    for (const auto& element : value) {
      array.push_back(to_json(element));
    }
    return array;
  } else {
    return Json(value);
  }
}

namespace detail {

template <class T>
void read(const JsonValue& json, T& value, const Place& place);

template <class T>
void read_object(const JsonValue& json, T& value, const Place& place) {
  if (json.kind() != JsonValue::Kind::object) {
    place.fail("expected an object");
  }
  std::size_t known = 0;
  const Place dot{&place, "."};
  const auto read_member = [&](auto member, bool is_needed) {
    const Place inner{&dot, member.name};
    JsonValue found(nullptr);
    if (json.find(member.name, known, found)) {
      ++known;
      read(found, value.*member.pointer, inner);
    } else if (is_needed) {
      inner.fail("missing");
    }
  };
  boost::mp11::mp_for_each<FirstMembers<T>>([&](auto member) { read_member(member, true); });
  boost::mp11::mp_for_each<LaterMembers<T>>([&](auto member) { read_member(member, false); });
  if (known != json.size() && !place.skips_unknown) {
    place.fail("unknown member");
  }
}

template <class T>
void read_array(const JsonValue& json, T& values, const Place& place) {
  if (json.kind() != JsonValue::Kind::array) {
    place.fail("expected an array");
  }
  const Place inner{&place, "[]"};
  values.clear();
  values.resize(json.size());
  for (std::size_t i = 0; i < values.size(); ++i) {
    read(json.element(i), values[i], inner);
  }
}

template <class T>
void read_integer(const JsonValue& json, T& value, const Place& place) {
  static_assert(std::is_integral_v<T>);
  if (json.kind() != JsonValue::Kind::integer) {
    place.fail("expected an integer");
  }
  std::uint64_t positive = 0;
  std::int64_t negative = 0;
  const bool is_positive = json.integer(positive, negative);
  if (is_positive ? !std::in_range<T>(positive) : !std::in_range<T>(negative)) {
    place.fail("out of range");
  }
  value = is_positive ? static_cast<T>(positive) : static_cast<T>(negative);
}

template <class T>
void read(const JsonValue& json, T& value, const Place& place) {
  if constexpr (detail::kHasMembers<T>) {
    read_object(json, value, place);
  } else if constexpr (IsVector<T>::value) {
    read_array(json, value, place);
  } else if constexpr (std::is_same_v<T, std::string>) {
    if (json.kind() != JsonValue::Kind::text) {
      place.fail("expected a string");
    }
    value = json.text();
  } else if constexpr (std::is_same_v<T, bool>) {
    if (json.kind() != JsonValue::Kind::boolean) {
      place.fail("expected true or false");
    }
    value = json.boolean();
  } else {
    read_integer(json, value, place);
  }
}

template <class T>
T decode_at(std::string_view text, const Place& place) {
  struct Target {
    T value;
    Place place;
  } target{{}, place};
  const auto read = [](const JsonValue& root, void* into) {
    auto& wanted = *static_cast<Target*>(into);
    detail::read(root, wanted.value, wanted.place);
  };
  if (!read_json(text, read, &target)) {
    target.place.fail("not JSON");
  }
  return std::move(target.value);
}

// The separator, the name in quotes, and a colon.
void append_name(std::string& text, char separator, std::string_view name);
void append_integer(std::string& text, std::int64_t value);
void append_integer(std::string& text, std::uint64_t value);

}  // namespace detail

// Errors: CodecError when the text is no JSON or does not fit T. `where`: what the error calls the
// text.
template <class T>
T decode(std::string_view text, std::string_view where = "body") {
  return detail::decode_at<T>(text, {nullptr, where});
}

// The same for what another server has written, which may be of a later release: unknown members
// are skipped.
template <class T>
T decode_known(std::string_view text, std::string_view where = "body") {
  return detail::decode_at<T>(text, {nullptr, where, true});
}

// What `read` makes of the text; null if it throws a CodecError.
template <class Read>
auto try_read(Read read, std::string_view text) -> std::optional<decltype(read(text))> {
  try {
    return read(text);
  } catch (const CodecError&) {
    return std::nullopt;
  }
}

template <class T>
std::optional<T> try_decode(std::string_view text) {
  return try_read([](std::string_view json) { return decode<T>(json); }, text);
}

template <class T>
std::optional<T> try_decode_known(std::string_view text) {
  return try_read([](std::string_view json) { return decode_known<T>(json); }, text);
}

// As nlohmann's dump() writes it, quotes included; invalid UTF-8 is replaced.
void append_json(std::string& text, std::string_view value);

// Appends what to_json(value).dump() gives, without building the tree, because replies are written
// often.
template <class T>
void append_json(std::string& text, const T& value) {
  if constexpr (detail::kHasMembers<T>) {
    char separator = '{';
    detail::for_each_written(value, [&](auto member) {
      constexpr std::string_view kName = decltype(member)::name;
      detail::append_name(text, separator, kName);
      append_json(text, value.*member.pointer);
      separator = ',';
    });
    text += separator == '{' ? "{}" : "}";
  } else if constexpr (detail::IsVector<T>::value) {
    char separator = '[';
    for (const auto& element : value) {
      text += separator;
      append_json(text, element);
      separator = ',';
    }
    text += separator == '[' ? "[]" : "]";
  } else if constexpr (std::is_same_v<T, std::string>) {
    append_json(text, std::string_view(value));
  } else if constexpr (std::is_same_v<T, bool>) {
    text += value ? "true" : "false";
  } else {
    static_assert(std::is_integral_v<T>);
    using Widest = std::conditional_t<std::is_signed_v<T>, std::int64_t, std::uint64_t>;
    detail::append_integer(text, Widest{value});
  }
}

template <class T>
std::string encode(const T& value) {
  std::string text;
  text.reserve(120);  // most texts are shorter
  append_json(text, value);
  return text;
}

}  // namespace rpc
