// Makes the words of a call short enough for an explanation.
#pragma once

#include <cstddef>
#include <string>

namespace run_diff {

// `words`: calls::request_words() of a statement of SQL, as one line. The result has its values in
// place of the placeholders, and lacks quotes around plain names, a long list of columns, and the
// alias of an only table.
std::string brief_statement(const std::string& words);

// "12:00:03.950" for "2026-01-01 12:00:03.950756".
std::string with_short_times(const std::string& words);

// Without the date and time with which a log line may begin.
std::string without_time_stamp(const std::string& line);

// At most about so many bytes. It keeps the end too, where the values stand.
std::string cut_in_the_middle(const std::string& words, std::size_t most_bytes);

// How many lines of this width the words take, if they are wrapped at spaces.
std::size_t lines_of_words(const std::string& words, std::size_t width);

}  // namespace run_diff
