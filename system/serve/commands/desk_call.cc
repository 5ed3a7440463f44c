#include "system/serve/commands/desk_call.h"

#include "system/input/input.h"
#include "system/input/options.h"
#include "system/input/say.h"
#include "system/lottery/accounts/complaints.h"
#include "system/lottery/backoffice/desk.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/web/forms.h"
#include "system/rpc/codec.h"
#include "system/serve/commands/commands.h"

namespace cli {
namespace {

env::awaitable<void> ask_desk(env::Env* env, std::string host, rpc::HttpRequest request,
                              env::Duration patience, rpc::HttpResponse* answer) {
  rpc::HttpClient desk(*env, {std::move(host), lottery::kDeskPort});
  const env::Result<rpc::HttpResponse> response =
      co_await desk.request(std::move(request), patience);
  if (response) {
    *answer = *response;
  }
}

}  // namespace

void DeskPlace::add_to(CLI::App& command) {
  command.add_option("--data", data, "Folder of a lottery that runs in one process")
      ->capture_default_str()
      ->excludes(add_cluster_files(command, cluster));
}

std::unique_ptr<serve::Office> DeskPlace::open() const {
  return cluster.deployment.empty() ? std::make_unique<serve::Office>(data)
                                    : std::make_unique<serve::Office>(plan_of(cluster, {}));
}

void add_signature(CLI::App& command, std::string& staff, std::string& reason) {
  const auto is_short = [](const std::string& text) {
    return text.empty() || std::ssize(text) > lottery::kMaxReasonBytes ? "expected 1 to 200 bytes"
                                                                       : "";
  };
  command.add_option("--by", staff, "Your name, for the log")->required()->check(is_short);
  command.add_option("--reason", reason, "Why, for the log")->required()->check(is_short);
}

rpc::HttpResponse ask_any_desk(serve::Office& office, const rpc::HttpRequest& request,
                               env::Duration patience) {
  rpc::HttpResponse answer;
  for (const lottery::Site& site : office.plan().sites) {
    if (site.role == lottery::Role::app && (answer.status == 0 || answer.status == 503)) {
      office.wait_for(
          [&] { return ask_desk(&office.env(), site.name, request, patience, &answer); });
    }
  }
  return answer;
}

std::string account_name(const std::string& typed) {
  std::string name = lottery::plain_name(typed);
  if (const std::string wrong = lottery::complaint_about_name(name); !wrong.empty()) {
    throw input::InputError("name: " + wrong);
  }
  return name;
}

int require_account(serve::Office& office, const std::string& name) {
  rpc::HttpResponse answer =
      ask_any_desk(office, {"GET", "/customers/" + lottery::encoded(name), {}, {}});
  if (answer.status == 200 && !rpc::decode_known<lottery::CustomerView>(answer.body).has_account) {
    answer = rpc::json_response(404, "{}");
  }
  return answer.status == 200 ? kHolds : tell_refusal(answer, "the account " + name);
}

int tell_refusal(const rpc::HttpResponse& answer, const std::string& id) {
  const std::string why = answer.status == 0 ? "no app server answers. Does the lottery run?"
                          : answer.status == 404
                              ? "the lottery does not know " + id
                              : rpc::decode_known<lottery::ErrorView>(answer.body).detail;
  input::say(stderr, "drawproof: {}\n", input::harmless(why));
  return answer.status == 0 || answer.status >= 500 ? kLivenessViolated : kUsage;
}

}  // namespace cli
