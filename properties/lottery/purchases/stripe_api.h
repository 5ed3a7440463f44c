// A model of the provider: the part of Stripe's API v1 that the lottery uses for a purchase.
//
// - Making a charge moves no money, and may give another object each time. Two stand for all.
// - A confirmation succeeds, is declined, or waits for the customer or the network. It may be
//   repeated until the intent has succeeded or is canceled.
// - A charge has one refund at a time. A refund may fail later, and then another one can be made.
// - Refunds and transfers repeat the answer that is stored under their key, also an error.
// - Any request may get an error or no answer, with or without its effect.
//
// The id of an object says whose it is: pi_a_500_charge-p11.0-1.
#pragma once

#include <string>
#include <vector>

#include "properties/lottery/purchases/payer.h"
#include "system/rpc/codec.h"

namespace purchases {

inline constexpr const char* kLotteryName = "lottery";

// The first effect of a GET is its true answer.
std::vector<Effect> stripe_effects(const Outside& outside, const Request& request,
                                   const Bounds& bounds);
// What customers, card networks and time do at the provider.
std::vector<Offer> stripe_offers(const Books& books, const Outside& outside, const Bounds& bounds);

// An object as answers and events show it. A page that was paid also has an intent.
std::vector<rpc::Json> shown(const Object& object);
// The id of the first object for this charge.
std::string first_object_of(const std::string& payment, const Bounds& bounds);
bool is_second_object(const std::string& id);

}  // namespace purchases
