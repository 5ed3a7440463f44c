// Strict reader for JSON that people write. The caller asks for each member by name, and a member
// that nobody asked for is an error. Messages name the file, the field and what was expected.
//
// Decisions:
// - If a misspelt member were ignored, its fault would silently never strike. A duplicate name, a
//   floating-point number in place of an integer and nesting deeper than 32 are errors, too.
//   nlohmann/json alone keeps the last of two equal names and recurses without limit.
// - An error message is one line. Control characters from the input are shown as `\xNN` and values
//   are cut at 40 bytes, so that a malicious file can neither forge lines nor flood a terminal.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

namespace input {

using Json = nlohmann::ordered_json;

// The message is one line for people: control characters from the input are shown as \xNN.
class InputError : public std::runtime_error {
 public:
  explicit InputError(const std::string& text);
};

inline constexpr std::size_t kInputLimit_bytes = 64 << 20;
inline constexpr std::size_t kNestingLimit = 32;

// Stricter than JSON: a name occurs once per object, and nesting is at most
// kNestingLimit deep. `where` is the file's name. Errors: InputError.
Json parse_json(const std::string& text, const std::string& where);

// Errors: InputError when it cannot be read, or has more than `limit_bytes`.
std::string read_text(std::istream& in, const std::string& name, std::size_t limit_bytes);
std::string read_text_file(const std::string& path, std::size_t limit_bytes);

// Errors: InputError when the file cannot be read, is larger than kInputLimit_bytes
// or is not JSON (with the line).
Json read_json_file(const std::string& path);

// Reads one JSON object. Call finish() after asking for every known member: it throws if the object
// has others.
class Fields {
 public:
  // `where` names the object in messages, for instance "plan.json: faults[2]".
  Fields(const Json& object, std::string where);

  std::int64_t integer(const char* name, std::int64_t low, std::int64_t high);
  std::int64_t integer_or(const char* name, std::int64_t otherwise, std::int64_t low,
                          std::int64_t high);
  std::uint64_t natural(const char* name);  // 0 to 2^64 - 1
  bool boolean(const char* name);
  bool boolean_or(const char* name, bool otherwise);
  std::string text(const char* name);
  std::string text_or(const char* name, std::string otherwise);
  std::vector<std::string> texts(const char* name);
  bool has(const char* name) const { return object_.is_object() && object_.contains(name); }
  // The member as JSON, to be read with another Fields.
  const Json& array(const char* name);
  const Json& object(const char* name);
  void finish() const;

  [[noreturn]] void fail(const char* name, const std::string& expected) const;
  std::string path(const std::string& name) const;

 private:
  const Json& member(const char* name, const char* expected);

  const Json& object_;
  const std::string where_;
  std::set<std::string> asked_;
};

}  // namespace input
