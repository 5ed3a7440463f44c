// The back office. The app servers decide who may see and do what (payments/desk.h).
#include <algorithm>
#include <utility>

#include "system/lottery/accounts/complaints.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/web/visit.h"
#include "system/rpc/event.h"
#include "system/rpc/parse.h"

namespace lottery {

using rpc::Json;

// `q`: a name, or the id of a purchase or payout, which has a dot.
Website::Response Website::staff(Visit* visit) {
  const std::string desk(kStaffPath);
  Response asking = ask(visit, "GET", desk + "matters?skip=0");
  const rpc::HttpResponse matters = co_await std::move(asking);
  if (matters.status != 200) {
    co_return matters.status == 403 ? problem(*visit, 403, detail_of(matters)) : busy(*visit);
  }
  const std::string typed = field(visit->fields, "q").substr(0, 100);
  const std::string plain = plain_name(typed);
  const bool may_exist =
      plain.find('.') != std::string::npos || complaint_about_name(plain).empty();
  const std::string wanted = may_exist || plain.empty() ? plain : typed;
  Json view{{"page", "staff"}, {"matters", rpc::parse(matters.body)}, {"q", wanted}};
  view["matters_at_once"] = kMattersAtOnce.get();
  Json own = co_await look(visit, "/v1/standing");
  if (!own.is_object()) {
    co_return busy(*visit);
  }
  view["own"] = std::move(own);
  if (!wanted.empty()) {
    const bool is_money = wanted.find('.') != wanted.npos;
    std::string target = desk + (is_money ? "money/" : "customers/") + encoded(wanted);
    if (const std::string earlier = field(visit->fields, "earlier"); !earlier.empty()) {
      target += "/" + encoded(earlier.substr(0, 18));
    }
    Json found = co_await look(visit, target);
    view[is_money ? "trail" : "customer"] = std::move(found);
  }
  co_return page(*visit, std::move(view));
}

Website::Response Website::confirm_correction(Visit* visit, CorrectBalance correction) {
  const std::string target = std::string(kStaffPath) + "customers/" + encoded(correction.customer);
  Json customer = co_await look(visit, target);
  if (!customer.is_object() || customer.at("has_account") != true) {
    if (visit->is_incomplete) {
      co_return visit->has_signed_out ? busy(*visit) : no_answer(*visit);
    }
    visit->refusal = "There is no account with this name.";
    co_return co_await staff(visit);
  }
  const Json acts = customer.value("acts", Json::array());
  if (std::ranges::any_of(acts, [&](const Json& act) { return act.at("id") == correction.id; })) {
    visit->refusal = "This form was sent before, and its correction is booked.";
    visit->key.clear();
    co_return co_await staff(visit);
  }
  Json view{{"page", "correction"},
            {"before", customer.at("balance").at("balance")},
            {"change", correction.amount}};
  co_return page(*visit, std::move(view));
}

Website::Response Website::staff_act(Visit* visit, std::string deed) {
  const auto given = [visit](const char* name) { return field(visit->fields, name); };
  const std::string back = "/staff?q=" + encoded(given("q").substr(0, 100));
  const std::string reason = given("reason");
  if (reason.empty() || std::ssize(reason) > kMaxReasonBytes) {
    visit->refusal = "Please give a reason, of at most 200 bytes.";
    co_return co_await staff(visit);
  }
  const std::string& name = visit->user;
  const std::string id = given("id");
  const Json correction{
      {"draw", id}, {"notice", given("notice")}, {"staff", name}, {"reason", reason}};
  const std::int64_t is_on = given("value") == "yes" ? 1 : 0;
  const std::optional<std::int64_t> amount = amount_in(given("amount"), options_.currency);
  if (deed == "balance" && amount.value_or(0) == 0) {
    visit->refusal = amount ? kAmountIsZero : kHowToWriteAmounts;
    co_return co_await staff(visit);
  }
  if (deed == "refund") {
    const std::string target = std::string(kStaffPath) + "money/" + encoded(id);
    const Json trail = co_await look(visit, target);
    if (trail.is_object() && trail.at("money").at("is_refunded_by_staff") == true) {
      co_return go_to(back, "This purchase is already refunded. A refund counts once.", News::good);
    }
  }
  const std::int64_t change = (is_on * 2 - 1) * amount.value_or(0);
  // The same form, sent again, is the same correction.
  const std::string key = signer_.sign("key " + given("key") + " " + std::to_string(change));
  const CorrectBalance booking{id, key.substr(0, kKey_bytes), change, name, reason};
  if (deed == "balance" && given("sure").empty()) {
    co_return co_await confirm_correction(visit, booking);
  }
  const SettleStray settling{id, plain_name(given("customer")), name, reason};
  const Json reset{{"customer", id}, {"staff", name}, {"reason", reason}};
  const std::string body =
      deed == "mark"     ? rpc::encode(MarkAccount{id, given("mark"), given("value"), name, reason})
      : deed == "rule"   ? rpc::encode(SetRule{id, is_on, name, reason})
      : deed == "refund" ? rpc::encode(RefundPurchase{id, name, reason})
      : deed == "decide" ? rpc::encode(DecideDispute{id, is_on * kMaxMovement, name, reason})
      : deed == "return" ? rpc::encode(ReturnPayout{id, name, reason})
      : deed == "settle" ? rpc::encode(settling)
      : deed == "balance" ? rpc::encode(booking)
                          : rpc::text_of(deed == "reset" ? reset : correction);
  Response asking = ask(visit, "POST", std::string(kStaffPath) + encoded(deed), body,
                        deed == "reset" ? visit->key : "");
  const rpc::HttpResponse outcome = co_await std::move(asking);
  if (deed == "reset" && outcome.status == 200) {  // an address would keep the code in logs
    Json view{{"page", "reset"}, {"customer", id}, {"reset", rpc::parse(outcome.body)}};
    co_return page(*visit, std::move(view));
  }
  if (is_unanswered(outcome)) {
    co_return no_answer(*visit);
  }
  if (outcome.status >= 300) {
    note_refusal(visit, outcome);
    co_return co_await staff(visit);
  }
  co_return go_to(back, "Done. Your name and your reason are in the log.", News::good);
}

}  // namespace lottery
