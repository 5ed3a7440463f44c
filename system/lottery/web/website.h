// The lottery's website: pages and forms for people, in front of the API that programs use. Who has
// signed in carries a signed cookie; the site turns it into the header that the API trusts.
//
//   GET  /                       what is on sale, and the latest results
//   GET  /rules                  rules, odds, help, and who runs the lottery
//   GET  /sign-in, /recover      POST /sign-in, /sign-up, /sign-out, /recover
//   GET  /welcome                the recovery codes of a new account
//   GET  /security               password, second factor, recovery codes; POST /security/{deed}
//   GET  /limits                 limits and breaks; POST /limits, /breaks
//   POST /buy                    reserve a ticket, then GET /purchases/{id}
//   GET  /several                POST /several reserves up to ten, then GET /basket; POST /basket
//   POST /purchases/{id}/pay     also /spend and /cancel
//   GET  /account                balance, tickets, payments
//   GET  /payouts                POST /payouts
//   GET  /history/{earlier}      earlier tickets and payments
//   GET  /draws/{id}             the public record of a draw
//   GET  /staff                  the back office; POST /staff/{deed}
//   *    /v1/...                 the API (app/app.h), for scripts of these pages and programs
//   POST /v1/payment-events      what a payment provider tells; its signature stands for a sign-in
//   GET  /healthz                200 while the edge runs; so does OPTIONS /
//   GET  /readyz                 200 while people can buy, else 503
//   GET  /v1/calendar            which draws there are: `next` closes next, and one every
//   `every_us`
//
// A form's token shows that it is ours. form_keys.cc says why a form counts once, however often it
// is sent.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "system/crypto/signer.h"
#include "system/lottery/accounts/registry.h"
#include "system/lottery/protocol/calendar.h"
#include "system/lottery/protocol/correction_messages.h"
#include "system/lottery/web/allowance.h"
#include "system/lottery/web/forms.h"
#include "system/lottery/web/front.h"
#include "system/lottery/web/shop.h"
#include "system/probe/threshold.h"
#include "system/rpc/codec.h"
#include "system/script/script.h"

namespace lottery {

struct WebsiteOptions {
  std::string secret;  // signs forms and names cookies; the same for all edges
  Calendar calendar;
  bool secure = false;  // browsers reach the site by TLS without a proxy
  // Where the payment provider has its pages, such as https://checkout.stripe.com; empty: there is
  // no provider.
  std::string payment_pages = {};
  std::string currency = "eur";
  // Its content may change between two requests.
  std::shared_ptr<const Shop> shop = std::make_shared<Shop>();
  std::vector<std::string> proxies = {};  // the addresses of those on other machines
  // Called when a request has come, and the returned function with its status. `kind`: page, read
  // or order. May be empty.
  std::function<std::function<void(int status)>(std::string_view kind)> on_request = {};
};

class Website final : public Front {
 public:
  // `registry`: null when the app servers have it. Ownership: `env` outlives the site.
  Website(env::Env& env, WebsiteOptions options, std::shared_ptr<Registry> registry);

  env::awaitable<rpc::HttpResponse> answer(rpc::HttpRequest request, rpc::HttpHandler api) override;
  env::awaitable<bool> identify(rpc::HttpRequest* request, rpc::HttpHandler api) override;
  void on_sign_out(std::function<void(const std::string& user)> told) override;

 private:
  static inline const probe::Threshold<int> kRequests{"web.requests_per_address", 3000, {20, 40}};
  static inline const probe::Threshold<int> kSignIns{"web.sign_ins_per_address", 60, {8, 16}};
  static inline const probe::Threshold<std::chrono::seconds> kRequestPeriod{
      "web.allowance_period_s", 60, {2, 6}};

  struct Visit;
  using Response = env::awaitable<rpc::HttpResponse>;

  Response serve(Visit* visit);
  void begin(Visit& visit, rpc::HttpRequest request, rpc::HttpHandler api) const;
  // Finds out who the visitor is. False: nobody can say that now.
  env::awaitable<bool> recognise(Visit* visit);
  // The header set-cookie. An empty `value` deletes it.
  static std::string cookie(const Visit& visit, const std::string& name, const std::string& value,
                            std::int64_t seconds = 0);
  std::string login_cookie(const Visit& visit, const std::string& login) const;
  std::string token_for(const std::string& user) const;

  static Response call_api(Visit* visit, rpc::HttpRequest request);
  // Asks the API in the name of the visitor.
  env::awaitable<rpc::HttpResponse> ask(Visit* visit, std::string method, std::string target,
                                        std::string body = {}, std::string key = {});
  // The body of the answer; null when it is not a 200. A failure makes the visit incomplete.
  env::awaitable<rpc::Json> look(Visit* visit, std::string_view target);
  // The number of the calendar's next draw, leaving out those that have closed before their time.
  env::awaitable<std::int64_t> next_on_sale(Visit* visit);
  env::awaitable<bool> are_sales_stopped(Visit* visit);

  Response get(Visit* visit);
  Response post(Visit* visit);
  Response api_call(Visit* visit);
  Response ready(Visit* visit);
  Response home(Visit* visit);
  Response purchase(Visit* visit, std::string id);
  Response draw(Visit* visit, std::string id);
  Response several(Visit* visit);
  Response basket(Visit* visit);
  // Adds to a confirmed purchase what its draw has brought.
  void add_result(const Visit& visit, const rpc::Json& result, rpc::Json& purchase) const;
  // history_pages.cc
  Response account(Visit* visit);
  Response history(Visit* visit, std::string earlier);
  // Adds to the tickets of a HistoryView what their draws have brought.
  env::awaitable<void> add_results(Visit* visit, rpc::Json* history);
  // account_pages.cc
  bool may_try_a_password(const Visit& visit);
  Response welcome(Visit* visit);
  Response ask_registry(Visit* visit, std::string_view deed);
  Response sign_in(Visit* visit, std::string deed);
  Response sign_out(Visit* visit, std::string deed);
  Response security(Visit* visit);
  Response secure(Visit* visit, std::string deed);
  Response limits(Visit* visit);
  Response restrain(Visit* visit, std::string path);
  // staff_pages.cc
  Response staff(Visit* visit);
  Response staff_act(Visit* visit, std::string deed);
  Response confirm_correction(Visit* visit, CorrectBalance correction);
  // orders.cc
  Response reserve(Visit* visit, std::string number, std::string key);
  Response buy_several(Visit* visit);
  Response pay_basket(Visit* visit);
  Response buy(Visit* visit);
  Response act(Visit* visit, std::string path);
  Response pay_out(Visit* visit);
  rpc::HttpResponse payout_form(const Visit& visit);
  // The provider's page on which the purchase waits to be paid; empty: there is none now.
  env::awaitable<std::string> where_to_pay(Visit* visit, std::string purchase);
  // form_keys.cc
  std::string new_key();
  // The page at the same address with a key in it; null: this one has a key, or needs none.
  std::optional<rpc::HttpResponse> address_with_key(Visit* visit);
  // For the page that shows the form again.
  void note_refusal(Visit* visit, const rpc::HttpResponse& outcome) const;
  // Offers to send the same form again. `so_far`: sentences about what is known to be done.
  rpc::HttpResponse no_answer(const Visit& visit, const std::string& so_far = {});
  static rpc::HttpResponse for_script(rpc::HttpResponse response);

  // Reads what the parameter `about` names, so that a message is shown only while it is true.
  env::awaitable<void> look_at_subjects(Visit* visit);
  // Renders `view`, which gets what every page needs.
  rpc::HttpResponse page(const Visit& visit, rpc::Json view, int status = 200);
  rpc::HttpResponse problem(const Visit& visit, int status, std::string title);
  // For a page whose content could not be read: 503, or a redirect if the user has signed out.
  rpc::HttpResponse busy(const Visit& visit);
  // `message`: what the next page says first.
  enum class News : std::uint8_t { bad, good };
  // The message that go_to() has put into the address; empty: none.
  std::pair<std::string, News> news_in(const Visit& visit) const;
  rpc::HttpResponse go_to(std::string path, const std::string& message = {},
                          News news = News::bad) const;

  env::Env& env_;
  const WebsiteOptions options_;
  const crypto::Signer signer_;
  // Named by the secret: browsers give the cookies of one lottery to others at the same address.
  const std::string session_cookie_;
  const std::string visit_cookie_;
  const std::shared_ptr<Registry> registry_;
  std::function<void(const std::string& user)> signed_out_ = [](const std::string&) {};
  Allowance requests_{kRequests, kRequestPeriod.get()};
  Allowance sign_ins_{kSignIns, 5 * kRequestPeriod.get()};  // each costs the time of a password
  std::int64_t closed_from_ = 0;   // the draws from this number on are known to be closed,
  std::int64_t closed_until_ = 0;  // up to the one before this
  script::Script views_;
};

}  // namespace lottery
