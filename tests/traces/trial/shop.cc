#include "tests/traces/trial/shop.h"

#include <cstdlib>
#include <exception>
#include <set>
#include <stdexcept>

#include "simnet/net.h"

namespace trial_test {
namespace {

namespace net = simnet::net;
using net::ip::tcp;
using namespace std::chrono_literals;

constexpr std::uint16_t kPort = 80;
constexpr int kCustomers = 12;
constexpr auto kResult = net::as_tuple(net::use_awaitable);

// Ends the process when a coroutine is left by an exception.
void rethrow(const std::exception_ptr& exception) {
  if (exception) {
    std::rethrow_exception(exception);
  }
}

// The smallest of some new objects is the last one, the first one or any, as the heap pleases.
int smallest() {
  std::set<std::unique_ptr<int>> numbers;
  for (int i = 0; i < 16; ++i) {
    numbers.insert(std::make_unique<int>(i));
  }
  return **numbers.begin();
}

class Shop : public trial::Scene {
 public:
  Shop(trial::Run& run, Bug bug) : run_(run), bug_(bug) {
    run.add({.name = "shop", .program = [this](simnet::Host& host) {
               net::co_spawn(host.executor(), listen(host), rethrow);
               return std::shared_ptr<void>();
             }});
    for (int i = 1; i <= kCustomers; ++i) {
      const std::string name = "customer-" + std::to_string(i);
      run.add({.name = name,
               .program =
                   [this](simnet::Host& host) {
                     net::co_spawn(host.executor(), buy(host), rethrow);
                     return std::shared_ptr<void>();
                   },
               .client = true,
               .boots = false,
               .spared = true});
    }
  }

  void act(const trial::Step& step) override {
    if (step.what == "spoil") {
      run_.violated("goods stay fresh", "the goods are spoilt");
    } else {
      run_.world().find(step.with.at("who").get<std::string>())->boot();
    }
  }

  void end() override {
    for (const std::string& name : came_) {
      if (!sold_.contains(name)) {
        run_.violated("everybody is served", name + " got nothing");
      }
    }
  }

 private:
  net::awaitable<void> listen(simnet::Host& host) {
    tcp::acceptor acceptor(host.executor(), {tcp::v4(), kPort});
    for (;;) {
      auto accepting = acceptor.async_accept(kResult);
      auto [error, customer] = co_await std::move(accepting);
      if (!error) {
        net::co_spawn(host.executor(), serve(host, std::move(customer)), rethrow);
      }
    }
  }

  net::awaitable<void> serve(simnet::Host& host, tcp::socket customer) {
    std::string name;
    auto reading = net::async_read_until(customer, net::dynamic_buffer(name), '\n', kResult);
    const auto [error, bytes] = co_await std::move(reading);
    if (error) {
      co_return;
    }
    name.resize(bytes - 1);
    sell(host, name);
    net::steady_timer wraps(host.executor(), 200ms);
    auto wrapping = wraps.async_wait(kResult);
    co_await std::move(wrapping);
    auto writing = net::async_write(customer, net::buffer("thanks\n", 7), kResult);
    co_await std::move(writing);
  }

  void sell(simnet::Host& host, const std::string& name) {
    if (bug_ == Bug::dies && name == "customer-5") {
      throw std::runtime_error("no change for customer-5");
    }
    if (bug_ == Bug::crashes && name == "customer-5") {
      std::abort();
    }
    run_.tell(host,
              "sells " + std::to_string(bug_ == Bug::by_address ? smallest() : 1) + " to " + name);
    if (!sold_.insert(name).second && bug_ == Bug::sells_again) {
      run_.violated("everybody buys once", name + " has bought twice");
    }
  }

  // Asks again until there is an answer. Nobody waits for one longer than ten seconds.
  net::awaitable<void> buy(simnet::Host& host) {
    const std::string request = host.name() + "\n";
    came_.insert(host.name());
    for (;;) {
      tcp::socket shop(host.executor());
      net::steady_timer patience(host.executor(), 10s);
      patience.async_wait([&shop](const boost::system::error_code& stopped) {
        if (!stopped) {
          shop.close();
        }
      });
      auto connecting = shop.async_connect({run_.world().find("shop")->address(), kPort}, kResult);
      const auto [refused] = co_await std::move(connecting);
      if (!refused) {
        auto writing = net::async_write(shop, net::buffer(request), kResult);
        co_await std::move(writing);
        std::string answer;
        auto reading = net::async_read_until(shop, net::dynamic_buffer(answer), '\n', kResult);
        const auto [error, bytes] = co_await std::move(reading);
        if (!error) {
          co_return;
        }
      }
      net::steady_timer later(host.executor(), 1s);
      auto waiting = later.async_wait(kResult);
      co_await std::move(waiting);
    }
  }

  trial::Run& run_;
  const Bug bug_;
  std::set<std::string> came_;
  std::set<std::string> sold_;
};

}  // namespace

trial::Trial shop(Bug bug) {
  return {
      .name = "shop",
      .about = "Customers buy one item each",
      .begin = [bug](trial::Run& run) { return std::make_unique<Shop>(run, bug); },
      .steps =
          [bug](simnet::Random& random) {
            std::vector<trial::Step> steps;
            for (int i = 1; i <= kCustomers; ++i) {
              steps.push_back(
                  {random.between(0, 59'000), "buy", {{"who", "customer-" + std::to_string(i)}}});
            }
            if (bug == Bug::spoils) {
              steps.push_back({30'000, "spoil"});
            }
            return steps;
          },
      .calm = 120s};
}

}  // namespace trial_test
