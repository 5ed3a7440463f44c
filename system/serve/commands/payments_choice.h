// The options of `drawproof serve` that are about a payment provider.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "system/serve/payments.h"

namespace cli {

struct PaymentsChoice {
  std::string url;  // empty: there is no provider
  std::string key_file;
  std::string pages;
  std::string website;
  std::string currency = "eur";
  std::int64_t confirm_within_s = 900;
  std::int64_t list_every_s = 60;
  bool keeps_play_money = false;

  void add_to(CLI::App& serve);
  // `own_address`: of the website, if buyers can come back to it; else empty. Errors:
  // input::InputError.
  serve::Payments read(bool runs_app, const std::string& own_address) const;
  // Errors: input::InputError.
  std::string currency_code() const;
  // The same options, for another process.
  std::vector<std::string> words() const;
};

}  // namespace cli
