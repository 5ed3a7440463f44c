// Structs described with Boost.Describe as JavaScript objects, and back: members in their order,
// vectors as arrays, without a text between them. Used by Script.
#pragma once

#include <duktape.h>

#include <boost/describe.hpp>
#include <boost/mp11.hpp>
#include <cmath>
#include <concepts>
#include <cstdint>
#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace script {

template <class T>
concept Described = boost::describe::has_describe_members<T>::value;

template <class T>
using Members = boost::describe::describe_members<T, boost::describe::mod_any_access>;

// push() puts a value on the stack of the engine. Integers must be below 2^53, because JavaScript's
// numbers are doubles.
inline void push(duk_context* engine, std::string_view text) {
  duk_push_lstring(engine, text.data(), text.size());
}
inline void push(duk_context* engine, double number) { duk_push_number(engine, number); }
inline void push(duk_context* engine, std::int64_t number) {
  duk_push_number(engine, static_cast<double>(number));
}
template <Described T>
void push(duk_context* engine, const T& value);
template <class T>
void push(duk_context* engine, const std::vector<T>& values) {
  const duk_idx_t array = duk_push_array(engine);
  for (std::size_t i = 0; i < values.size(); ++i) {
    push(engine, values[i]);
    duk_put_prop_index(engine, array, static_cast<duk_uarridx_t>(i));
  }
}
template <Described T>
void push(duk_context* engine, const T& value) {
  const duk_idx_t object = duk_push_object(engine);
  boost::mp11::mp_for_each<Members<T>>([&](auto member) {
    push(engine, value.*member.pointer);
    constexpr std::string_view kName = decltype(member)::name;
    duk_put_prop_literal_raw(engine, object, kName.data(), kName.size());
  });
}

// What read() throws: the script returned a value of another type than the caller expects.
class ValueError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// read() reads the value at the top of the stack and leaves it there. A member that the object does
// not have keeps the value that `value` has. REQUIRES: no member has a getter that throws.
inline void read(duk_context* engine, std::string& value) {
  duk_size_t size = 0;
  const char* text = duk_get_lstring(engine, -1, &size);
  if (text == nullptr) {
    throw ValueError("expected a string");
  }
  value.assign(text, size);
}
inline void read(duk_context* engine, std::int64_t& value) {
  constexpr double kExact = 9007199254740992;  // 2^53
  const double number = duk_get_number_default(engine, -1, kExact);
  if (!(number > -kExact && number < kExact) || number != std::trunc(number)) {
    throw ValueError("expected a whole number below 2^53");
  }
  value = static_cast<std::int64_t>(number);
}
template <Described T>
void read(duk_context* engine, T& value);
template <class T>
void read(duk_context* engine, std::vector<T>& values) {
  if (duk_is_array(engine, -1) == 0) {
    throw ValueError("expected an array");
  }
  values.resize(duk_get_length(engine, -1));
  for (std::size_t i = 0; i < values.size(); ++i) {
    duk_get_prop_index(engine, -1, static_cast<duk_uarridx_t>(i));
    read(engine, values[i]);
    duk_pop(engine);
  }
}
template <Described T>
void read(duk_context* engine, T& value) {
  if (duk_is_object(engine, -1) == 0) {
    throw ValueError("expected an object");
  }
  boost::mp11::mp_for_each<Members<T>>([&](auto member) {
    constexpr std::string_view kName = decltype(member)::name;
    duk_get_prop_literal_raw(engine, -1, kName.data(), kName.size());
    if (duk_is_undefined(engine, -1) == 0) {
      try {
        read(engine, value.*member.pointer);
      } catch (const ValueError& error) {
        throw ValueError(std::string(member.name) + ": " + error.what());
      }
    }
    duk_pop(engine);
  });
}

}  // namespace script
