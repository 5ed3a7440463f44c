#include "simnet/calls/words.h"

#include <algorithm>

#include "simnet/calls/http_request.h"
#include "simnet/digest.h"
#include "system/input/format.h"
#include "system/text/plain_text.h"

namespace calls {
namespace {

// Bytes that are no text are written as PostgreSQL writes a bytea.
std::string value_words(const Value& value, const traces::Redactor& redactor) {
  if (!value) {
    return "NULL";
  }
  const std::string shown = redactor.redacted_piece(*value);
  constexpr unsigned char kNeverInUtf8 = 0xF5;
  const auto is_binary = [](unsigned char c) {
    return c < '\t' || (c > '\r' && c < ' ') || c >= kNeverInUtf8;
  };
  if (std::ranges::none_of(shown, is_binary)) {
    return shown;
  }
  std::string hex = "\\x";
  for (const char byte : shown) {
    hex += fmt::format("{:02x}", static_cast<unsigned char>(byte));
  }
  return hex;
}

std::string row_words(const Row& row, const traces::Redactor& redactor) {
  std::vector<std::string> values;
  for (const Value& value : row) {
    values.push_back(value_words(value, redactor));
  }
  return fmt::format("({})", fmt::join(values, ", "));
}

std::string short_hash(std::string_view text) {
  return fmt::format("{:08x}", static_cast<std::uint32_t>(simnet::hash_bytes(text)));
}

}  // namespace

std::string request_words(const Call& call, const traces::Redactor& redactor) {
  const Request& request = call.request;
  std::string words =
      redactor.redacted_piece(request.text.empty() ? request.operation : request.text);
  if (!request.idempotency_key.empty()) {
    words += ", key " + redactor.redacted_piece(request.idempotency_key);
  }
  Row bound;
  for (const Parameter& parameter : request.parameters) {
    if (call.protocol == Protocol::redis) {
      words += ' ' + value_words(parameter.value, redactor);
    } else if (call.protocol != Protocol::http && !parameter.name.empty()) {
      bound.push_back(parameter.value);  // the others stand in the text
    }
  }
  return bound.empty() ? words : words + " with " + row_words(bound, redactor);
}

std::string answer_words(const Call& call, const traces::Redactor& redactor) {
  const Answer& answer = *call.answer;
  const std::string status = redactor.redacted_piece(answer.status);
  if (answer.has_failed && call.protocol != Protocol::http) {
    return "ERROR: " + status;
  }
  std::vector<std::string> parts;
  for (const Row& row : answer.rows) {
    parts.push_back(row_words(row, redactor));
  }
  if (answer.row_count > answer.rows.size()) {
    parts.push_back(fmt::format("{} more rows", answer.row_count - answer.rows.size()));
  }
  if (!status.empty() && (parts.empty() || !call.request.writes.empty())) {
    parts.push_back(status);
  }
  if (parts.empty()) {
    return call.request.reads.empty() ? "OK" : "no rows";
  }
  return fmt::format("{}", fmt::join(parts, ", "));
}

std::string site_operation(const Call& call, const traces::Redactor& redactor) {
  constexpr std::size_t kLimit_bytes = 400;
  const Request& request = call.request;
  std::string operation = redactor.redacted(request.operation);
  if (call.protocol == Protocol::http &&
      redactor.redacted(request.text) != request.text) {  // a route may keep parts of a secret
    const std::size_t begin = request.text.find(' ') + 1;
    const std::string target = request.text.substr(begin, request.text.find(' ', begin) - begin);
    operation = redactor.redacted(
        http_request(request.text.substr(0, begin - 1), redactor.redacted(target), request.body)
            .operation);
  }
  if (operation.size() > kLimit_bytes) {
    operation = operation.substr(0, kLimit_bytes) + "... " + short_hash(operation);
  }
  const bool runs_script = call.protocol == Protocol::redis &&
                           (operation.starts_with("EVAL") || operation.starts_with("FCALL"));
  if (runs_script && !request.parameters.empty()) {
    operation += " " + short_hash(redactor.redacted(request.parameters[0].value.value_or("")));
  }
  operation = traces::plain_text(operation);
  return operation.empty() ? "?" : operation;
}

}  // namespace calls
