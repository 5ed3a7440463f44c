#include "traces/story/call_messages.h"

#include <algorithm>
#include <map>

#include "simnet/calls/words.h"
#include "system/text/json_text.h"
#include "system/text/plain_text.h"

namespace story {
namespace {

constexpr std::size_t kWords_bytes = 4000;  // in the detail of a message to or from a database

bool is_printable(char c) { return c >= ' ' && c <= '~'; }

// One line of valid UTF-8, of at most `most` bytes and then "...".
std::string line_of_words(std::string words, std::size_t most) {
  std::ranges::replace_if(words, [](unsigned char c) { return c < ' '; }, ' ');
  return traces::shortened(traces::plain_text(words), most);
}

// Of the calls whose request or answer begins in one message.
struct CallWords {
  static constexpr std::size_t kCallsInLabel = 3;

  calls::Protocol protocol = calls::Protocol::unknown;
  std::size_t count = 0;
  std::string label;
  std::string detail;

  // `request`: the words of the request, if these are of its answer.
  void add(const calls::Call& call, const std::string& words, const std::string* request) {
    protocol = call.protocol;
    const char* const separator = count++ == 0 ? "" : "; ";
    if (count <= kCallsInLabel) {
      label += separator + line_of_words(words, kStatement_bytes);
      label += request == nullptr ? "" : " to " + line_of_words(*request, kStatement_bytes);
    }
    if (detail.size() <= kWords_bytes) {
      detail += separator + words;
    }
  }

  void put_into(Message& message) const {
    const bool has_more = count > kCallsInLabel;
    message.label =
        label + (has_more ? "; " + std::to_string(count - kCallsInLabel) + " more" : "");
    if (protocol != calls::Protocol::http) {  // whose bytes are text already
      message.detail = line_of_words(detail, kWords_bytes);
    }
  }
};

}  // namespace

std::string readable(std::string_view bytes, std::size_t most) {
  std::string text(bytes.substr(0, most));
  std::ranges::replace_if(text, std::not_fn(is_printable), ' ');
  return text + (bytes.size() > most ? "..." : "");
}

std::string_view first_line(std::string_view bytes) {
  return bytes.substr(0, bytes.find_first_of("\r\n"));
}

// Secrets are replaced before a text is cut, also in describe_calls().
Dissected as_text(std::string_view bytes, const traces::Redactor& redactor) {
  const std::string shown = redactor.redacted_piece(bytes);
  const std::string_view line = first_line(shown);
  if (line.empty() || !std::ranges::all_of(line, is_printable)) {
    return {bytes.size(), "data", std::to_string(bytes.size()) + " bytes", {}, false};
  }
  return {bytes.size(), "data", '"' + readable(line, kLabel_bytes) + '"',
          readable(shown, kDetail_bytes), false};
}

void describe_calls(Story& story, const traces::Redactor& redactor) {
  std::map<std::size_t, CallWords> words;
  for (const calls::Call& call : *story.calls) {
    if (call.protocol == calls::Protocol::unknown) {
      continue;
    }
    const std::size_t request = call.request_transfer.first_message;
    const std::string asked = request_words(call, redactor);
    words[request].add(call, asked, nullptr);
    if (!call.answer) {
      if (call.request.awaits_answer) {
        story.messages[request].kind = "request";
      }
      continue;
    }
    words[call.answer_transfer.first_message].add(call, answer_words(call, redactor), &asked);
    // A message answers only one other. Further requests stay "data", which needs no answer.
    if (Message& reply = story.messages[call.answer_transfer.first_message];
        reply.answers == kNobody) {
      reply.kind = "reply";
      reply.answers = request;
      story.messages[request].kind = "request";
    }
  }
  for (const auto& [index, it] : words) {
    it.put_into(story.messages[index]);
  }
}

}  // namespace story
