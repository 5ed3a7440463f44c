// Why a form counts once, however often it is sent.
//
// Each page has one key, from which the idempotency keys of its forms follow. The key belongs to
// the browser's history entry, so it is the same after Back or a reload. The script keeps it there.
// For browsers without scripts, the pages whose forms could otherwise cost money twice have it in
// their address. A form whose outcome is unknown is sent again under the same key: by the script,
// or by a button.
#include <utility>

#include "system/lottery/accounts/guard.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/web/visit.h"
#include "system/lottery/web/website.h"

namespace lottery {

std::string Website::new_key() { return random_digits(env_); }

std::optional<rpc::HttpResponse> Website::address_with_key(Visit* visit) {
  const std::string_view path = path_of(visit->request);
  if (path != "/payouts" && path != "/several" && path != "/staff") {
    return std::nullopt;
  }
  visit->key = field(visit->fields, "form").substr(0, kKey_bytes);
  if (!visit->key.empty()) {
    return std::nullopt;
  }
  visit->fields["form"] = new_key();
  std::string address(path);
  for (const char* const name :
       {"numbers", "lucky", "q", "earlier", "said", "told", "by", "form"}) {
    address = with_parameter(address, name, field(visit->fields, name));
  }
  return go_to(std::move(address));
}

// The ledger keeps its refusal under the key, so the next try needs another one. That follows from
// the first, or else sending the refused form again would yield a third.
void Website::note_refusal(Visit* visit, const rpc::HttpResponse& outcome) const {
  visit->refusal = detail_of(outcome);
  if (outcome.headers.contains(kLedgerHeader)) {
    visit->key = signer_.sign("after " + visit->key).substr(0, kKey_bytes);
  }
}

rpc::HttpResponse Website::no_answer(const Visit& visit, const std::string& so_far) {
  rpc::Json view{{"page", "again"}, {"message", so_far + "We have no answer yet."}};
  return page(visit, std::move(view), 503);
}

// A script cannot read the address of a redirect, and may not follow one to the payment provider.
rpc::HttpResponse Website::for_script(rpc::HttpResponse response) {
  if (response.status == 303) {
    const bool is_refusal = response.header("location").find("said=") != std::string::npos;
    response.status = is_refusal ? 400 : 200;
  }
  return response;
}

}  // namespace lottery
