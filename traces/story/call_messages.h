// The words for the messages of a trial. Each write is one message, which first is shown as text.
// At the end of the run, those that begin a request or an answer get the words of their calls.
#pragma once

#include "system/text/redactor.h"
#include "traces/story/wire.h"

namespace story {

inline constexpr std::size_t kLabel_bytes = 60;
inline constexpr std::size_t kStatement_bytes = 120;  // in a label
inline constexpr std::size_t kDetail_bytes = 400;

// At most `most` bytes and then "...", with a space for each byte that is no printable ASCII.
std::string readable(std::string_view bytes, std::size_t most);
std::string_view first_line(std::string_view bytes);

// A message of kind "data": its first line if that is text, else its size.
Dissected as_text(std::string_view bytes, const traces::Redactor& redactor);

// Sets kind, label, detail and `answers` of the messages from Story::calls.
void describe_calls(Story& story, const traces::Redactor& redactor);

}  // namespace story
