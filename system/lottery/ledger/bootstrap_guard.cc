#include "system/lottery/ledger/bootstrap_guard.h"

#include <optional>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/protocol/protocol.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"
#include "system/rpc/http.h"

namespace lottery {
namespace {

constexpr env::Duration kKeeperTimeout =
    std::chrono::seconds(20);  // a provider's list takes a while
constexpr env::Duration kKeeperStarts = std::chrono::seconds(3);

env::awaitable<std::optional<RecordsView>> records_at(env::Env* env,
                                                      std::vector<env::Endpoint> servers) {
  for (const env::Endpoint& server : servers) {
    rpc::HttpClient client(*env, server);
    rpc::HttpRequest request{"GET", std::string(kRecordsPath)};
    const env::Result<rpc::HttpResponse> answer =
        co_await client.request(std::move(request), kKeeperTimeout);
    if (answer && answer->status == 200) {
      co_return rpc::decode_known<RecordsView>(answer->body);
    }
  }
  co_return std::nullopt;
}

std::string why_not_beside(const std::string& keeper, bool is_own) {
  return "its folder is empty, but the " + keeper + " has records of " +
         (is_own ? "this" : "an earlier") +
         " lottery, so no new one begins. Mount or put back the folders, or restore a backup "
         "into a new folder. To begin another lottery, " +
         (is_own ? "make new secrets with `drawproof cluster new`, and give every server an empty "
                   "folder"
                 : "start with --new-lottery");
}

}  // namespace

BootstrapGuard::BootstrapGuard(env::Env& env, std::vector<RecordKeeper> keepers,
                               bool tolerates_another)
    : env_(env),
      keepers_(std::move(keepers)),
      tolerates_another_(tolerates_another),
      is_patient_until_(env.now() + kKeeperStarts) {}

env::awaitable<bool> BootstrapGuard::allows() {
  for (const RecordKeeper& keeper : keepers_) {
    const std::optional<RecordsView> held = co_await records_at(&env_, keeper.servers);
    if (!held) {
      probe::hit<"ledger.bootstrap_waits_for_records">();
      if (env_.now() >= is_patient_until_) {
        if (missed_.insert(keeper.name).second) {
          const BootstrapWaits waits{keeper.name};
          env_.emit(waits);
        }
        co_await env::sleep_for(env_, std::chrono::seconds(1));
      }
      co_return false;
    }
    if (held->of_this_lottery || (held->of_another && !tolerates_another_)) {
      env_.fail_stop(why_not_beside(keeper.name, held->of_this_lottery));
      co_return false;
    }
  }
  co_return true;
}

}  // namespace lottery
