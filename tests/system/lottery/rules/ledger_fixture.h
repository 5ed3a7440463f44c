// A ledger with one open draw, for the tests of its rules.
#pragma once

#include <gtest/gtest.h>

#include <string>

#include "tests/system/lottery/rules/ledger_driver.h"

namespace lottery_test {

class LedgerTest : public ::testing::Test {
 protected:
  LedgerTest() { ledger.open(); }
  std::string charging() {
    const std::string p = ledger.held("h");
    ledger.pay(p, "pay");
    return p;
  }
  std::string state(const std::string& purchase) { return ledger.view(purchase).state; }
  LedgerDriver ledger;
};

}  // namespace lottery_test
