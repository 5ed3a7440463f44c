#include "properties/lottery/purchases/adapter.h"

#include <boost/asio/error.hpp>
#include <stdexcept>

#include "properties/lottery/purchases/stripe_api.h"
#include "properties/lottery/purchases/terms.h"
#include "simnet/env/sim_env.h"
#include "simnet/world.h"
#include "system/env/async.h"
#include "system/lottery/payments/stripe.h"

namespace purchases {
namespace {

constexpr const char* kEventSecret = "secret";
constexpr std::size_t kRequestsMax = 16;  // of one call

lottery::PaymentOptions adapter_options() {
  return {{"provider", lottery::kHttpPort},
          "key",
          kEventSecret,
          kLotteryName,
          "https://lottery.example"};
}

class Answered final : public lottery::Stripe {
 public:
  Answered(env::Env& env, Responder responder)
      : Stripe(env, adapter_options()), responder_(std::move(responder)) {}

 private:
  env::awaitable<env::Result<rpc::HttpResponse>> exchange(rpc::HttpRequest request) override {
    const Answer answer = responder_(
        {request.method, request.target, request.header(lottery::kKeyHeader), request.body});
    if (answer.status == 0) {
      co_return env::error_code(boost::asio::error::timed_out);
    }
    rpc::HttpResponse response = rpc::json_response(answer.status, answer.body);
    if (answer.is_repeated) {
      response.headers.emplace("idempotent-replayed", "true");
    }
    co_return response;
  }

  Responder responder_;
};

template <class T>
env::awaitable<void> keep_result(env::awaitable<T> work, std::optional<T>* result) {
  *result = co_await std::move(work);
}

// `call` gets the client and the Unix seconds of its clock.
template <class T, class Call>
T run_client(const Responder& responder, const Call& call) {
  std::optional<T> result;
  std::optional<sim_env::SimEnv> env;
  simnet::World world(1);
  simnet::Host& host = world.add_host({"cashier", ""});
  env.emplace(host, [](simnet::Host&, const env::EventRef&) {});
  host.set_program([&](simnet::Host&) {
    auto client = std::make_shared<Answered>(*env, responder);
    env::spawn(*env,
               keep_result(call(*client, env::to_unix_us(env->wall_now()) / 1'000'000), &result));
    return client;
  });
  host.boot();
  while (!result && world.aborts().empty() && world.step()) {
  }
  if (!result) {
    throw ClientFailed(world.aborts().empty() ? "the client for the provider does not end"
                                              : world.aborts().front().what);
  }
  return std::move(*result);
}

}  // namespace

Progress progress_of(const lottery::PaymentStep& step, const std::vector<Answer>& answers) {
  if (answers.size() > kRequestsMax) {
    throw ClientFailed("one call of the provider makes requests without end");
  }
  Progress progress;
  std::size_t asked = 0;
  const auto replay = [&](const Request& request) {
    if (asked == answers.size()) {
      progress.next = request;
    }
    return asked++ < answers.size() ? answers[asked - 1] : Answer();
  };
  progress.standing = run_client<lottery::Standing>(
      replay, [&](Answered& client, std::int64_t) { return lottery::ask(client, step); });
  return progress;
}

std::optional<lottery::Command> hear(const rpc::Json& object, bool is_forged,
                                     const Responder& responder) {
  const auto send = [&](Answered& client, std::int64_t now_s) {
    rpc::Json event;
    event["data"]["object"] = object;
    rpc::HttpRequest request{"POST", std::string(lottery::kPaymentEventsPath), {}, event.dump()};
    const bank::EventSignature signature(is_forged ? "guessed" : kEventSecret);
    request.headers.emplace(lottery::kSignatureHeader, signature.header_for(request.body, now_s));
    return client.hear(std::move(request));
  };
  return run_client<lottery::Heard>(responder, send).fact;
}

std::vector<lottery::RecordMovement> movements(std::int64_t read, const Responder& responder) {
  using Listed = std::vector<lottery::RecordMovement>;
  const auto list = [&](Answered& client, std::int64_t) {
    return client.movements({kNow_us, kConfirmWithin_us, kKeysKept_us, movement_id(read)});
  };
  return run_client<std::optional<Listed>>(responder, list).value_or(Listed());
}

}  // namespace purchases
