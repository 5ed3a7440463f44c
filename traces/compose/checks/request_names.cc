#include "traces/compose/checks/request_names.h"

#include <algorithm>
#include <cctype>

#include "properties/rows/renaming.h"
#include "simnet/calls/bytes.h"
#include "simnet/digest.h"

namespace compose {
namespace {

// Its words, and each character between them.
std::vector<std::string> pieces_of(std::string_view text) {
  const auto is_of_word = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c == '-';
  };
  std::vector<std::string> pieces;
  while (!text.empty()) {
    const auto length =
        static_cast<std::size_t>(std::ranges::find_if_not(text, is_of_word) - text.begin());
    text.remove_prefix(
        pieces.emplace_back(text.substr(0, std::max<std::size_t>(length, 1))).size());
  }
  return pieces;
}

bool is_number_piece(const std::string& piece) {
  return piece.find_first_not_of("0123456789") == std::string::npos;
}

bool is_token_piece(const std::string& piece) {
  return !is_number_piece(piece) && rows::without_tokens(piece) != piece;
}

}  // namespace

void RequestNamer::follow(std::size_t request, std::size_t number) {
  unanswered_[request] = number;
}

// As in "order_id", or in "order" after an answer to /orders or with that word.
bool RequestNamer::may_name_id(std::string_view field, const Sources& sources) const {
  const std::string name = calls::lower_case(field);
  return name.ends_with("id") || name.ends_with("ids") ||
         std::ranges::any_of(sources, [&](const auto& it) {
           const calls::Call& source = calls_[it.first];
           const std::string body = source.answer ? source.answer->body : "";
           return calls::lower_case(source.request.text + "\n" + body).find(name) !=
                  std::string::npos;
         });
}

RequestName RequestNamer::name_of(std::size_t request) {
  const calls::Call& call = calls_[request];
  std::erase_if(unanswered_, [&](const auto& it) {
    const calls::Call& earlier = calls_[it.first];
    if (!earlier.answer || earlier.answer_transfer.sent_us > call.request_transfer.sent_us) {
      return false;
    }
    for (const std::string& piece : pieces_of(earlier.answer->body)) {
      const bool is_page = earlier.request.writes.empty();
      if (is_number_piece(piece) || (!is_page && is_token_piece(piece))) {
        (is_page ? pages_ : sources_)[piece].insert(it);
      }
    }
    return true;
  });

  const std::string text = call.request.text + "\n" + call.request.body;
  RequestName name{.caller = call.caller,
                   .operation = call.request.operation,
                   .exact = simnet::hash_bytes(rows::without_tokens(text))};
  std::string renamed;
  std::string without_numbers;
  Sources pages;
  Sources of_tokens;
  Sources of_numbers;
  std::string field;  // the latest word
  bool is_in_path = true;
  for (const std::string& piece : pieces_of(text)) {
    is_in_path = is_in_path && piece != "?" && piece != "\n";
    if (std::isalpha(static_cast<unsigned char>(piece.front())) != 0) {
      field = piece;
    }
    const auto known = sources_.find(piece);
    if (known == sources_.end() && is_number_piece(piece)) {
      chosen_fields_.emplace(name.operation, field);
    }
    if (known != sources_.end()) {
      name.names_an_id |=
          !is_number_piece(piece) || (!chosen_fields_.contains({name.operation, field}) &&
                                      (is_in_path || may_name_id(field, known->second)));
      (is_number_piece(piece) ? of_numbers : of_tokens)
          .insert(known->second.begin(), known->second.end());
    }
    if (const auto read = pages_.find(piece); read != pages_.end()) {
      pages.insert(read->second.begin(), read->second.end());
    }
    renamed += known == sources_.end() ? piece : rows::kMasked;
    without_numbers += known == sources_.end() && !pages_.contains(piece) ? piece : rows::kMasked;
  }
  constexpr std::size_t kMostPages = 4;
  name.without_numbers = simnet::hash_bytes(rows::without_tokens(without_numbers));
  for (auto it = pages.rbegin(); it != pages.rend() && name.pages.size() < kMostPages; ++it) {
    name.pages.push_back(it->second);
  }
  name.renamed = simnet::hash_bytes(rows::without_tokens(renamed));
  for (const auto& [index, number] : of_tokens.empty() ? of_numbers : of_tokens) {
    name.sources.push_back(number);
  }
  return name;
}

}  // namespace compose
