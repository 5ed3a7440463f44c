#include "properties/lottery/universe/website.h"

#include "properties/lottery/monitors/site_requests.h"
#include "system/lottery/simulated/player/simulated_passwords.h"
#include "system/lottery/web/website.h"

namespace properties {
namespace {

env::awaitable<rpc::HttpResponse> call_or_fail(env::Env* env, rpc::HttpHandler api,
                                               std::shared_ptr<bool> has_failed,
                                               rpc::HttpRequest request) {
  const std::int64_t ppm = *has_failed ? 500'000 : env->setting(kApiFails, 0);
  *has_failed = std::cmp_less(env->random(kApiFails) % 1'000'000, ppm);
  if (!*has_failed) {
    co_return co_await api(std::move(request));
  }
  if (env->random(kApiFails) % 2 == 0) {
    co_await api(std::move(request));
  }
  const lottery::ErrorView error{"unavailable", "Nobody has answered."};
  co_return rpc::json_response(503, rpc::encode(error));
}

rpc::HttpHandler unreliable(env::Env& env, rpc::HttpHandler api) {
  if (env.setting(kApiFails, 0) == 0) {
    return api;
  }
  return std::bind_front(call_or_fail, &env, std::move(api), std::make_shared<bool>());
}

env::awaitable<rpc::HttpResponse> call_and_record(SiteVisit* record, rpc::HttpHandler api,
                                                  rpc::HttpRequest request) {
  SiteVisit::Call call{request};
  call.response = co_await api(std::move(request));
  record->calls.push_back(call);
  co_return std::move(call.response);
}

struct SimulatedRegistry {
  SimulatedRegistry(env::Env& env, bool trusts_callers)
      : passwords(env), registry(env, {"of sign-ins", "of factors", trusts_callers}, passwords) {}

  // Shows S73 which calls the registry has made for the answer of `server`.
  template <class Server>
  env::awaitable<rpc::HttpResponse> monitored(Server* server, rpc::HttpRequest request,
                                              rpc::HttpHandler api) {
    RegistryAnswered record{{request}};
    const int refusals = passwords.refusals();
    rpc::HttpHandler recorded = std::bind_front(call_and_record, &record.visit, std::move(api));
    record.visit.response = co_await server->answer(std::move(request), std::move(recorded));
    record.was_hashing_refused = passwords.refusals() != refusals;
    probe::tracepoint(record);
    co_return std::move(record.visit.response);
  }

  lottery::SimulatedPasswords passwords;
  lottery::Registry registry;
};

class PagesOrApi final : public lottery::Front {
 public:
  PagesOrApi(env::Env& env, lottery::WebsiteOptions options, bool has_registry)
      : env_(env),
        own_(has_registry ? std::make_shared<SimulatedRegistry>(env, false) : nullptr),
        website_(env, std::move(options), {own_, has_registry ? &own_->registry : nullptr}) {}

  env::awaitable<rpc::HttpResponse> answer(rpc::HttpRequest request,
                                           rpc::HttpHandler api) override {
    if (request.headers.contains("x-forwarded-for")) {
      request.peer = kProxy;
    }
    if (is_of_a_browser(request) || request.target == lottery::kPaymentEventsPath) {
      api = unreliable(env_, std::move(api));
      env::awaitable<rpc::HttpResponse> answering =
          own_ ? own_->monitored(&website_, std::move(request), std::move(api))
               : website_.answer(std::move(request), std::move(api));
      co_return co_await std::move(answering);
    }
    co_return co_await api(std::move(request));
  }
  // Phones say themselves whose they are.
  env::awaitable<bool> identify(rpc::HttpRequest* request, rpc::HttpHandler api) override {
    if (!is_of_a_browser(*request)) {
      co_return true;
    }
    co_return co_await website_.identify(request, std::move(api));
  }
  void on_sign_out(std::function<void(const std::string& user)> told) override {
    website_.on_sign_out(std::move(told));
  }

  // No machine stands for the proxy: a request that has its header counts as coming from it.
  static constexpr const char* kProxy = "192.0.2.254";

 private:
  static bool is_of_a_browser(const rpc::HttpRequest& request) {
    return request.header("accept") == "text/html";
  }

  env::Env& env_;
  const std::shared_ptr<SimulatedRegistry> own_;  // null: the app servers have it
  lottery::Website website_;
};

}  // namespace

void put_website_in_front(lottery::Deployment& deployment, const Scenario& scenario,
                          std::int64_t price) {
  lottery::WebsiteOptions options{"of forms",
                                  lottery::six_digits(scenario.draws_apart_s * 1'000'000)};
  options.calendar.name = Scenario::kSeries;
  options.calendar.price = price;
  options.calendar.copies = scenario.capacity;
  options.payment_pages = deployment.payments ? "http://" + deployment.payments->provider.host : "";
  options.proxies = {PagesOrApi::kProxy};
  deployment.front = [options, has_registry = !scenario.has_registry_at_apps](env::Env& env) {
    return std::make_shared<PagesOrApi>(env, options, has_registry);
  };
  if (scenario
          .has_registry_at_apps) {  // it trusts callers, because users of the API have no sign-in
    deployment.screen = [](env::Env& env) -> lottery::Screen {
      return [&env, own = std::make_shared<SimulatedRegistry>(env, true)](rpc::HttpRequest request,
                                                                          rpc::HttpHandler api) {
        if (request.target.starts_with(lottery::kAccountsPath)) {
          return own->monitored(&own->registry, std::move(request),
                                unreliable(env, std::move(api)));
        }
        return own->registry.answer(std::move(request), std::move(api));
      };
    };
  }
}

}  // namespace properties
