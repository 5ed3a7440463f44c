// Who reaches the servers of a house, and what each caller may do there.
#include <algorithm>
#include <filesystem>
#include <thread>
#include <utility>

#include "system/lottery/protocol/sha256.h"
#include "system/lottery/web/website.h"
#include "system/serve/backup/restore.h"
#include "system/serve/house/house.h"
#include "system/serve/office.h"
#include "system/serve/shop_file.h"

namespace serve {
namespace {

// Errors: StartError when another program has the address.
void require_free(env::asio::io_context& io, const char* option, const real::Address& address) {
  env::asio::ip::tcp::acceptor acceptor(io);
  env::error_code error;
  acceptor.open(address.protocol(), error);
  acceptor.set_option(env::asio::socket_base::reuse_address(true), error);
  acceptor.bind(address, error);
  if (error) {
    throw StartError(std::string(option) + ": " + address.address().to_string() + ":" +
                     std::to_string(address.port()) + " cannot be used: " + error.message());
  }
}

// Where this process listens for the other servers. Errors: StartError.
real::Address own_address(env::asio::io_context& io, const std::string& site,
                          const real::Place& gate) {
  env::asio::ip::tcp::resolver resolver(io);
  env::error_code error;
  auto found = resolver.resolve(gate.host, std::to_string(gate.port), error);
  // The name of a new machine or container may be known only a moment after its start.
  for (const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(30);
       error && std::chrono::steady_clock::now() < until;) {
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
    found = resolver.resolve(gate.host, std::to_string(gate.port), error);
  }
  if (error || found.empty()) {
    throw StartError(site + ": nobody knows the address " + gate.host + ": " + error.message());
  }
  return found.begin()->endpoint();
}

env::awaitable<rpc::HttpResponse> not_your_part() {
  const lottery::ErrorView error{"forbidden", "The role of this server may not ask for this."};
  co_return rpc::json_response(403, rpc::encode(error));
}

}  // namespace

void House::join_others() {
  if (plan_.gates.empty()) {
    return;
  }
  for (const auto& [name, gate] : plan_.gates) {
    network_.add_remote_host(name, gate);
  }
  try {
    for (const auto& server : servers_) {
      const std::string& name = server->site.name;
      const real::TlsContext tls = real::server_tls(identity_of(plan_, name));
      const real::Address address = own_address(io_, name, plan_.gates.at(name));
      network_.identify(name, tls);
      certificates_.emplace_back(tls, identity_of(plan_, name));
      const auto permits = [this, role = server->site.role](const std::string& caller,
                                                            std::uint16_t port) {
        return rights_.may_connect(caller, role, port);
      };
      if (const env::error_code error =
              network_.open_gate(server->env.executor(), name, address, tls, permits)) {
        throw StartError(name + ": its address " + address.address().to_string() + ":" +
                         std::to_string(address.port()) + " cannot be used: " + error.message());
      }
    }
  } catch (const real::TlsError& error) {
    throw StartError(error.what());
  }
}

void House::guard_servers() {
  if (plan_.gates.empty()) {
    return;
  }
  deployment_.ledger.permits = [this](const std::string& caller, const lottery::LedgerCall& call) {
    return rights_.may_ask_ledger(caller, call);
  };
  deployment_.screen = [this](env::Env& env) -> lottery::Screen {
    // An edge that has all secrets could sign anybody in, so nothing is won by doubting it.
    return [this, registry = make_registry(env, plan_.secrets.role.empty())](
               rpc::HttpRequest request, rpc::HttpHandler api) {
      return rights_.may_ask_app(request.caller, request.target)
                 ? registry->answer(std::move(request), std::move(api))
                 : not_your_part();
    };
  };
}

std::shared_ptr<lottery::Registry> House::make_registry(env::Env& env, bool trusts_callers) {
  passwords_.push_back(std::make_unique<Argon2>(env, options_.passwords));
  const lottery::RegistryOptions options{
      plan_.secrets.site, lottery::hex_of(lottery::sha256("factors " + plan_.secrets.seeds)),
      trusts_callers};
  return std::make_shared<lottery::Registry>(env, options, *passwords_.back());
}

void House::open_office() {
  if (!options_.operators) {
    return;
  }
  require_free(io_, "--operators", *options_.operators);
  bool sees_others = plan_.gates.empty();
  const auto controller = std::ranges::find(servers_, lottery::Role::controller,
                                            [](const auto& server) { return server->site.role; });
  const real::Identity identity =
      identity_of(plan_, controller != servers_.end() ? (*controller)->site.name : kOffice);
  if (std::error_code unknown; !sees_others && std::filesystem::exists(identity.key, unknown)) {
    try {
      network_.identify(kOffice,
                        certificates_.emplace_back(real::server_tls(identity), identity).first);
    } catch (const real::TlsError& error) {
      throw StartError(error.what());
    }
    sees_others = true;
  }
  network_.publish({kOffice, lottery::kHttpPort}, {.address = *options_.operators});
  office_ = std::make_unique<real::RealEnv>(
      io_, network_, real::RealOptions{kOffice, options_.folder, {}, [this](std::string_view why) {
                                         failed(kOffice, why);
                                       }});
  operators_ = std::make_unique<Operators>(*office_, deployment_.sites, deployment_.calendar,
                                           metrics_, restore_report(options_.folder), sees_others);
}

void House::open_website() {
  const auto edge = std::ranges::find(servers_, lottery::Role::edge,
                                      [](const auto& server) { return server->site.role; });
  if (edge == servers_.end()) {
    return;
  }
  if (options_.website_socket < 0) {
    require_free(io_, "--listen", options_.website.value());
  }
  real::EntranceOptions entrance{.address = options_.website.value(),
                                 .socket = options_.website_socket,
                                 .proxies = options_.proxies};
  try {
    entrance.tls = options_.certificate ? real::website_tls(*options_.certificate) : nullptr;
  } catch (const real::TlsError& error) {
    throw StartError(error.what());
  }
  if (options_.certificate) {
    certificates_.emplace_back(entrance.tls, *options_.certificate);
  }
  network_.publish({(*edge)->site.name, lottery::kHttpPort}, std::move(entrance));
  deployment_.front = [this](env::Env& env) {
    lottery::WebsiteOptions website{plan_.secrets.site, deployment_.calendar,
                                    options_.certificate.has_value()};
    if (options_.payments) {
      website.payment_pages = options_.payments->pages;
    }
    website.currency = options_.currency;
    website.shop = shop_;
    for (const env::asio::ip::address& proxy : options_.proxies) {
      website.proxies.push_back(proxy.to_string());
    }
    website.on_request = [this](std::string_view kind) { return metrics_.begin_request(kind); };
    return std::make_shared<lottery::Website>(
        env, std::move(website), plan_.secrets.role.empty() ? make_registry(env, false) : nullptr);
  };
}

std::vector<std::string> House::read_again() {
  std::vector<std::string> problems;
  for (const auto& [tls, identity] : certificates_) {
    try {
      real::renew(tls, identity);
    } catch (const real::TlsError& error) {
      problems.emplace_back(error.what());
    }
  }
  try {
    *shop_ = options_.shop_file.empty() ? *shop_ : read_shop(options_.shop_file);
  } catch (const StartError& error) {
    problems.emplace_back(error.what());
  }
  return problems;
}

}  // namespace serve
