#include "properties/universe/website.h"

#include <string>
#include <utility>

#include "system/lottery/player/plain_passwords.h"
#include "system/lottery/web/website.h"

namespace properties {
namespace {

class PagesOrApi final : public lottery::Front {
 public:
  PagesOrApi(env::Env& env, lottery::WebsiteOptions options)
      : website_(env, std::move(options),
                 std::make_shared<lottery::Registry>(
                     env, lottery::RegistryOptions{"of sign-ins", "of factors"}, passwords_)) {}

  env::awaitable<rpc::HttpResponse> answer(rpc::HttpRequest request,
                                           rpc::HttpHandler api) override {
    if (request.header("accept") == "text/html") {
      co_return co_await website_.answer(std::move(request), std::move(api));
    }
    co_return co_await api(std::move(request));
  }
  // Players have no WebSocket, and phones say themselves whose they are.
  env::awaitable<void> identify(rpc::HttpRequest* /*request*/, rpc::HttpHandler /*api*/) override {
    co_return;
  }
  void on_sign_out(std::function<void(const std::string& user)> /*told*/) override {}

 private:
  lottery::PlainPasswords passwords_;
  lottery::Website website_;
};

}  // namespace

std::shared_ptr<lottery::Front> website_of(env::Env& env, const Scenario& scenario,
                                           std::int64_t price) {
  lottery::Calendar calendar = lottery::six_digits(scenario.draws_apart_s * 1'000'000);
  calendar.name = Scenario::kSeries;
  calendar.price = price;
  calendar.copies = scenario.capacity;
  return std::make_shared<PagesOrApi>(env, lottery::WebsiteOptions{"of forms", calendar});
}

}  // namespace properties
