#include "system/serve/argon2.h"

#include <sodium.h>

#include <array>
#include <boost/asio/post.hpp>
#include <memory>
#include <stdexcept>
#include <utility>

#include "system/env/waiter.h"

namespace serve {
namespace {

// Also on fewer processors, where those who buy would else leave too little to those who sign in.
constexpr std::size_t kThreads = 4;

std::string hash_of(const std::string& password, const PasswordCost& cost) {
  std::array<char, crypto_pwhash_STRBYTES> text{};
  const int failed = crypto_pwhash_str(text.data(), password.data(), password.size(), cost.passes,
                                       cost.memory_kb * 1024);
  return failed == 0 ? std::string(text.data()) : std::string();  // no memory
}

std::string started(const PasswordCost& cost) {
  if (sodium_init() < 0) {
    throw std::runtime_error("libsodium cannot start");
  }
  return hash_of("nobody", cost);
}

}  // namespace

PasswordCost password_cost(std::uint64_t memory_mb) {
  return {memory_mb >= 19 ? 2U : memory_mb >= 12 ? 3U : memory_mb >= 9 ? 4U : 5U, memory_mb * 1024};
}

Argon2::Argon2(env::Env& env, PasswordCost cost)
    : env_(env), cost_(cost), nobody_(started(cost)), threads_(kThreads) {}

Argon2::~Argon2() { threads_.join(); }

env::awaitable<std::string> Argon2::compute(std::function<std::string()> work) {
  if (waiting_ >= kWaiting) {
    co_return std::string();
  }
  ++waiting_;
  const auto result = std::make_shared<env::Waiter<std::string>>(env_);
  env::asio::post(threads_, [result, executor = env_.executor(), work = std::move(work)] {
    env::asio::post(executor, [result, text = work()] { result->finish(text); });
  });
  co_await result->wait();
  --waiting_;
  co_return *result->value();
}

env::awaitable<std::string> Argon2::hash(std::string password) {
  std::function<std::string()> work = [password = std::move(password), cost = cost_] {
    return hash_of(password, cost);
  };
  co_return co_await compute(std::move(work));
}

env::awaitable<std::optional<bool>> Argon2::matches(std::string password, std::string hash) {
  const bool exists = !hash.empty();
  std::function<std::string()> work = [password = std::move(password),
                                       hash = exists ? std::move(hash) : nobody_] {
    const int differs = crypto_pwhash_str_verify(hash.c_str(), password.data(), password.size());
    return std::string(differs == 0 ? "yes" : "no");
  };
  const std::string answer = co_await compute(std::move(work));
  co_return answer.empty() ? std::nullopt : std::optional(exists && answer == "yes");
}

}  // namespace serve
