// Replaces the values of secrets in text, so that reports can be shared.
//
// Limit: it finds a value as it is, or with single characters escaped as in URLs, JSON, HTML, SQL
// and shells. Any other encoding must be added as a value of its own.
#pragma once

#include <bitset>
#include <string>
#include <string_view>
#include <vector>

namespace traces {

class Redactor {
 public:
  // A value of less than six bytes is replaced only where it is a whole word, because it would
  // occur by chance. If a value is added twice, its first replacement counts.
  void add(const std::string& value, const std::string& replacement);

  // Also replaces what is a secret by its form: a key with a known prefix, a private key, the
  // password in a URL, and the value in `password=...` or `"password": "..."`.
  void hide_known_forms() { hides_known_forms_ = true; }

  // Text that is redacted already stays as it is.
  std::string redacted(std::string_view text) const;
  // For a piece of a stream. Also replaces six or more bytes of a value that the beginning or the
  // end of the piece cuts.
  std::string redacted_piece(std::string_view piece) const;

 private:
  struct Entry {
    std::string value;
    std::string replacement;
  };

  std::string without_values(std::string_view text) const;

  bool hides_known_forms_ = false;
  std::vector<Entry> entries_;    // the longest value first
  std::bitset<256> first_bytes_;  // of the values, in any of their forms
};

}  // namespace traces
