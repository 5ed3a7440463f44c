// All errors of the built-in bank. It answers only with these, and the model of `drawproof prove`
// offers each one wherever it can come. None says that money has not moved.
#pragma once

#include <array>
#include <cstdint>
#include <stdexcept>
#include <string_view>

namespace lottery {

struct BankError {
  enum class When : std::uint8_t {
    any_request,
    payment,       // a charge, refund or payout
    late_payment,  // one whose deadline has passed, and whose key the bank lacks or has forgotten
    look_up,
    wrong_request,  // its route or body is wrong
  };

  int status = 0;
  std::string_view word;
  When when = When::any_request;
};

inline constexpr std::array<BankError, 9> kBankErrors{{
    {400, "bad_request", BankError::When::wrong_request},
    {404, "no_such_route", BankError::When::wrong_request},
    {404, "not_found", BankError::When::look_up},
    {409, "in_progress", BankError::When::payment},
    {410, "too_late", BankError::When::late_payment},
    {429, "too_many_calls", BankError::When::payment},
    {503, "internal", BankError::When::payment},
    {503, "out_of_service", BankError::When::any_request},
    {503, "overloaded", BankError::When::payment},
}};

// A word that is not in the list does not compile.
consteval BankError bank_error(std::string_view word) {
  for (const BankError& error : kBankErrors) {
    if (error.word == word) {
      return error;
    }
  }
  throw std::invalid_argument("kBankErrors lacks this error");
}

}  // namespace lottery
