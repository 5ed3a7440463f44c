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
  bool keeps_play_money = false;
};

// Reads the words that begin with sk_ or rk_, and with whsec_, also behind NAME=. Errors:
// StartError, which never repeats a key.
void read_payment_keys(const std::string& file, lottery::PaymentOptions& options);

// Errors: StartError when the books or the log in this folder of a ledger use a provider.
void require_no_provider(const std::string& ledger);

// The file in a data folder which says that its lottery has had a live key.
inline constexpr const char* kLiveMark = "live";

// A lottery that has sold for play money would pay its prizes for real. Errors: StartError when it
// gets a live key for the first time, unless the operator wants that; also when its ledger cannot
// be read. `data`: its folder, in which nothing is changed.
void require_no_play_money(const std::string& data, const std::string& ledger,
                           const Payments& payments);
// Leaves the mark, so that later starts are not checked. REQUIRES: the check has passed, and the
// servers have started. Errors: StartError.
void note_live_key(const std::string& data, const Payments& payments);
// A start without a live key removes the mark if nothing has been sold under it: the start that
// wrote it may have failed later. Errors: StartError.
void remove_unused_live_mark(const std::string& data, const std::string& ledger,
                             const std::optional<Payments>& payments);

}  // namespace serve
