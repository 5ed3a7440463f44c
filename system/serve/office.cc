#include "system/serve/office.h"

#include <utility>

#include "system/env/async.h"
#include "system/lottery/protocol/payment_messages.h"
#include "system/serve/backup_offer.h"

namespace serve {
namespace {

env::awaitable<void> work_and_stop(std::function<env::awaitable<void>()> work, real::Loop* io) {
  co_await work();
  io->stop();
}

}  // namespace

Office::Office(Plan cluster) : plan_(std::move(cluster)) {
  for (const auto& [name, gate] : plan_.gates) {
    network_.add_remote_host(name, gate);
  }
  try {
    network_.identify(kOffice, real::server_tls(identity_of(plan_, kOffice)));
  } catch (const real::TlsError& error) {
    throw StartError(error.what());
  }
}

Office::Office(const std::string& data)
    : plan_(plan_alone(read_secrets(data + "/" + kSecretsFile))), data_(data) {
  for (const lottery::Site& site : plan_.sites) {
    const std::uint16_t port = site.role == lottery::Role::app ? lottery::kDeskPort : kBackupPort;
    network_.add_remote_hatch({site.name, port}, hatch_of(data, site.name));
  }
}

void Office::wait_for(std::function<env::awaitable<void>()> work) {
  io_.restart();
  env::spawn(env_, work_and_stop(std::move(work), &io_));
  io_.run();
}

}  // namespace serve
