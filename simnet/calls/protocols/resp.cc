#include "simnet/calls/protocols/resp.h"

#include <charconv>

#include "simnet/calls/bytes.h"

namespace calls {
namespace {

constexpr std::size_t kLineBreak_bytes = 2;

std::uint64_t count_in(std::string_view text) {
  std::uint32_t count = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count);
  if (error != std::errc() || end != text.data() + text.size()) {
    throw Undecodable();
  }
  return count;
}

}  // namespace

void RespReader::add(std::string_view next) {
  if (string_bytes_) {
    string_bytes_.reset();
    add_element(next.substr(0, next.size() - kLineBreak_bytes));
    return;
  }
  if (next.empty()) {
    throw Undecodable();
  }
  if (missing_ == 0) {
    whole_ = {.type = next.front(),
              .elements = {},
              .is_nil = next == "_" || next == "*-1" || next == "$-1"};
    missing_ = 1;
  }
  add_line(next.front(), next.substr(1));
}

std::optional<RespReader::Whole> RespReader::take() {
  return missing_ == 0 ? std::optional(std::move(whole_)) : std::nullopt;
}

void RespReader::add_element(std::optional<std::string_view> element) {
  --missing_;
  if (keep_ == Keep::all) {
    whole_.elements.emplace_back(element);
  } else if (whole_.elements.size() < kValuesLimit) {
    whole_.elements.push_back(element ? Value(kept_value(*element)) : std::nullopt);
  }
}

void RespReader::add_line(char type, std::string_view text) {
  const auto is_one_of = [type](std::string_view types) { return types.find(type) != types.npos; };
  if (type == '_' || (is_one_of("$*") && text == "-1")) {
    add_element(std::nullopt);
  } else if (is_one_of("+-:#,(")) {
    add_element(text);
  } else if (is_one_of("$!=")) {
    string_bytes_ = count_in(text) + kLineBreak_bytes;
  } else if (is_one_of("*~>%") && missing_ <= UINT32_MAX) {
    missing_ = missing_ - 1 + (type == '%' ? 2 : 1) * count_in(text);
  } else {  // also attributes and streamed values, which Redis does not send
    throw Undecodable();
  }
}

}  // namespace calls
