// What a payment method does follows from the words in its name, as in those of Stripe's page
// "Testing". One that a request has made does what the token does that it was made from.
#pragma once

#include "system/bank/vault.h"

namespace bank {

// Whether the name has this word, in capitals or not: "declined".
bool has_word(std::string name, std::string_view word);

struct Decline {
  const char* word;
  const char* code;
  const char* decline_code;
  const char* message;
  bool can_be_attached = false;
};

class TestCard {
 public:
  // `method`: the name of a test card, or the id of a payment method.
  TestCard(Vault& vault, const std::string& method);

  bool has(std::string_view word) const { return has_word(name_, word); }
  bool is_bank_account() const { return has("bankaccount"); }
  bool wants_authentication() const { return has("authentication") || has("threedsecure"); }
  const Decline* decline() const;  // null: it pays
  const char* type() const { return is_bank_account() ? "us_bank_account" : "card"; }
  Json members() const;  // of its payment method, without a customer

 private:
  std::string name_;
};

// Whether the bank takes it for the name of a test card.
inline bool is_test_name(std::string_view name) {
  return name.starts_with("pm_") || name.starts_with("tok_");
}

}  // namespace bank
