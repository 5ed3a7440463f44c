// What `serve --payments` needs: the provider's address and the file with its keys.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "system/lottery/payments/payment_options.h"
#include "system/real/addresses.h"
#include "system/serve/secrets.h"

namespace serve {

struct Payments {
  real::Url provider;
  std::string pages;                // WebsiteOptions::payment_pages
  lottery::PaymentOptions options;  // but for `lottery`, which follows from the secrets
};

// Reads the words that begin with sk_ or rk_, and with whsec_, also behind NAME=. Errors:
// StartError, which never repeats a key.
void read_payment_keys(const std::string& file, lottery::PaymentOptions& options);

// Errors: StartError when the books or the log in this folder of a ledger use a provider.
void require_no_provider(const std::string& ledger);

// The file by which releases up to 0.5.0 have noted that a lottery in one process has a live key.
inline constexpr const char* kLiveMark = "live";

}  // namespace serve
