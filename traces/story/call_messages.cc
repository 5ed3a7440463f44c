#include "traces/story/call_messages.h"

#include <algorithm>
#include <map>

#include "traces/calls/words.h"

namespace story {
namespace {

constexpr std::size_t kWords_bytes = 4000;  // in the detail of a message to or from a database

bool is_printable(char c) { return c >= ' ' && c <= '~'; }

// Of the calls whose request or answer begins in one message.
struct CallWords {
  calls::Protocol protocol = calls::Protocol::unknown;
  std::string text;

  void add(const calls::Call& call, const std::string& words) {
    protocol = call.protocol;
    if (text.size() <= kWords_bytes) {
      text += (text.empty() ? "" : "; ") + words;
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
    words[request].add(call, request_words(call, redactor));
    if (!call.answer) {
      story.messages[request].kind =
          call.request.awaits_answer ? "request" : story.messages[request].kind;
      continue;
    }
    words[call.answer_transfer.first_message].add(call, answer_words(call, redactor));
    // A message answers only one other. Further requests stay "data", which needs no answer.
    if (Message& reply = story.messages[call.answer_transfer.first_message];
        reply.answers == kNobody) {
      reply.kind = "reply";
      reply.answers = request;
      story.messages[request].kind = "request";
    }
  }
  for (const auto& [index, it] : words) {  // a request comes before its reply
    Message& message = story.messages[index];
    message.label = readable(it.text, kStatement_bytes);
    if (message.answers != kNobody) {
      message.label += " to " + story.messages[message.answers].label;
    }
    if (it.protocol != calls::Protocol::http) {  // whose bytes are text already
      message.detail = readable(it.text, kWords_bytes);
    }
  }
}

}  // namespace story
