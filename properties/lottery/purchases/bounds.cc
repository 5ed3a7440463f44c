#include "properties/lottery/purchases/bounds.h"

#include <algorithm>

#include "system/input/format.h"
#include "system/lottery/protocol/messages.h"

namespace purchases {

std::string objection_to(const Bounds& bounds) {
  if (std::ranges::count(kPaths, bounds.path) == 0) {
    return fmt::format("path: expected one of {}, got \"{}\"", fmt::join(kPaths, ", "),
                       bounds.path);
  }
  for (const std::string& extra : bounds.also) {
    if (std::ranges::count(kExtras, extra) == 0) {
      return fmt::format("also: expected some of {}, got \"{}\"", fmt::join(kExtras, ", "), extra);
    }
  }
  if (bounds.path == kBank && (bounds.has(kDisputes) || bounds.has(kFailedRefunds))) {
    return "also: disputes and failed-refunds need the path provider or page";
  }
  if (bounds.has(kForgetfulBank) && (bounds.path != kBank || bounds.buyers > 1)) {
    return "also: forgetful-bank needs the path bank, and one buyer";
  }
  return {};
}

std::string to_string(const Bounds& bounds) {
  const auto counted = [](std::int64_t count, const char* word) {
    return fmt::format("{} {}{}", count, word, count == 1 ? "" : "s");
  };
  return fmt::format("{}, {}, {}{}, {}{}{}", counted(bounds.buyers, "buyer"),
                     counted(bounds.tickets, "ticket"), counted(bounds.keys, "payment key"),
                     bounds.buyers == 1 ? "" : " each",
                     bounds.path == kBank       ? "built-in bank"
                     : bounds.path == kProvider ? "provider"
                                                : "provider's page",
                     bounds.also.empty() ? "" : ", with ", fmt::join(bounds.also, " and "));
}

faults::Json to_json(const Bounds& bounds) {
  faults::Json json{{"buyers", bounds.buyers},
                    {"tickets", bounds.tickets},
                    {"keys", bounds.keys},
                    {"path", bounds.path}};
  if (!bounds.also.empty()) {
    json["also"] = bounds.also;
  }
  if (bounds.more_sends > 0) {
    json["more_sends"] = bounds.more_sends;
  }
  return json;
}

Bounds bounds_from(const faults::Json& json, const std::string& where) {
  faults::Fields fields(json, where);
  Bounds bounds{fields.integer("buyers", 1, kBuyersMax), fields.integer("tickets", 1, kBuyersMax),
                fields.integer("keys", 1, lottery::kMaxPayAttempts), fields.text("path")};
  if (fields.has("also")) {
    const std::vector<std::string> also = fields.texts("also");
    bounds.also.insert(also.begin(), also.end());
  }
  if (fields.has("more_sends")) {
    bounds.more_sends = fields.integer("more_sends", 0, kMoreSendsMax);
  }
  fields.finish();
  if (const std::string objection = objection_to(bounds); !objection.empty()) {
    throw faults::InputError(where + "." + objection);
  }
  return bounds;
}

}  // namespace purchases
