#include "system/lottery/simulated/client/overheard.h"

#include "system/lottery/protocol/events.h"
#include "system/rpc/codec.h"

namespace lottery {

void Overheard::note(const env::EventRef& event) {
  if (const auto* stored = event.as<CartStored>()) {
    cart = stored->target;
    cart_owner = stored->user;
    cart_version = stored->version;
  } else if (const auto* looked = event.as<ClientLooked>()) {
    cart_read = looked->target.starts_with("/v1/sessions/") ? looked->target : cart_read;
  } else if (const auto* replied = event.as<ClientReplied>()) {
    if (replied->operation == "hold" && replied->status == 201) {
      purchase = rpc::decode<PurchaseView>(replied->body).purchase;
      key = replied->key;
    } else if (replied->operation == "withdraw" && replied->status == 200) {
      payout = rpc::decode<PayoutView>(replied->body).payout;
    }
  }
}

}  // namespace lottery
