#include "system/bank/currencies.h"

#include <map>

#include "system/bank/parameters.h"

namespace bank {

bool is_currency(std::string_view code) {
  constexpr std::string_view kCodes =
      "aed afn all amd ang aoa ars aud awg azn bam bbd bdt bgn bhd bif bmd bnd bob brl bsd bwp byn "
      "bzd cad cdf chf clp cny cop crc cve czk djf dkk dop dzd egp etb eur fjd fkp gbp gel gip gmd "
      "gnf gtq gyd hkd hnl htg huf idr ils inr isk jmd jod jpy kes kgs khr kmf krw kwd kyd kzt lak "
      "lbp lkr lrd lsl mad mdl mga mkd mmk mnt mop mur mvr mwk mxn myr mzn nad ngn nio nok npr nzd "
      "omr pab pen pgk php pkr pln pyg qar ron rsd rub rwf sar sbd scr sek sgd shp sle sos srd std "
      "szl thb tjs tnd top try ttd twd tzs uah ugx usd uyu uzs vnd vuv wst xaf xcd xcg xof xpf yer "
      "zar zmw";
  return code.size() == 3 && code.find(' ') == code.npos && kCodes.find(code) != kCodes.npos;
}

std::int64_t chargeable(std::int64_t amount, std::string_view currency,
                        std::string_view parameter) {
  static const std::map<std::string_view, std::int64_t> kLeast{
      {"aed", 200},    {"czk", 1500}, {"dkk", 250}, {"gbp", 30},  {"hkd", 400},
      {"huf", 17'500}, {"mxn", 1000}, {"myr", 200}, {"nok", 300}, {"pln", 200},
      {"ron", 200},    {"sek", 300},  {"thb", 1000}};
  const std::int64_t least = kLeast.contains(currency) ? kLeast.at(currency) : 50;
  if (amount < least || amount > 99'999'999) {
    throw Invalid(amount < least ? "amount_too_small" : "amount_too_large", parameter,
                  "The amount must be from " + std::to_string(least) +
                      " to 99999999, in the smallest unit of the currency.");
  }
  return amount;
}

}  // namespace bank
