// S78: an address or a name is refused when it has used up its tries, and only then. The other
// properties accept "too many" at any time, and never demand it.
//
// Oracle: the requests and the wrong passwords that one process has seen. Blind: limits across
// servers and restarts, which the lottery does not have. Nor does it limit new addresses while its
// table is full.
#include "properties/lottery/monitors/by_address.h"
#include "properties/lottery/monitors/monitor.h"
#include "properties/lottery/monitors/site_visit.h"
#include "system/lottery/accounts/tracepoints.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/web/tracepoints.h"

namespace properties {
namespace {

// As the proxy names it last. Simulated users have no two IPv6 addresses in one network, and ask
// only for assets that exist.
std::string limited_address(const rpc::HttpRequest& request) {
  const std::string list = request.header("x-forwarded-for");
  const std::string last = list.substr(list.find_last_of(mentions(list, ".") ? " :" : " ") + 1);
  const bool is_free =
      last == "127.0.0.1" || last == "::1" || request.target.starts_with("/assets/");
  return is_free ? "" : last;
}

bool hashes_a_password(const rpc::HttpRequest& call) {
  if (call.target == "/v1/payouts") {
    return mentions(call.body, "\"password\"") && !mentions(call.body, R"("password":"")");
  }
  return call.target.starts_with(lottery::kAccountsPath) && !call.target.ends_with("/who") &&
         !call.target.ends_with("/guard") && !call.target.ends_with("/first-codes") &&
         !mentions(call.target, "sign-out");
}

}  // namespace

class RateLimits final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* began = point.as<lottery::VisitBegan>()) {
      Process& own = processes_.of(context.host);
      const std::string address = limited_address(began->request);
      own.visits[began->visit] = {
          address, began->request.method == "POST",
          take(context, own.requests, address, "web.requests_per_address", 1)};
    } else if (const auto* asked = point.as<lottery::ApiAsked>();
               asked != nullptr && hashes_a_password(asked->request)) {
      on_sign_in(context, processes_.of(context.host).visits[asked->visit], true);
    } else if (const auto* ended = point.as<lottery::VisitEnded>()) {
      const Visit visit = processes_.of(context.host).visits.take(ended->visit);
      const SiteVisit answer{{}, ended->response};
      require(context,
              visit.is_allowed !=
                  (answer.response.status == 429 && answer.says("come from your address")),
              "an address has a fixed number of requests in each period", visit.address);
      if (visit.is_form && answer.says("Too many people sign in")) {
        on_sign_in(context, visit, false);
      }
    } else {
      judge_lockout(context, point);
    }
  }

 private:
  struct Count {
    std::int64_t used = 0;
    simnet::Duration until{};
  };
  using Counts = std::map<std::string, Count>;
  struct Visit {
    std::string address;  // empty: it has no limit
    bool is_form = false;
    bool is_allowed = true;
  };
  struct Process {
    ByAddress<Visit> visits;
    Counts requests;
    Counts sign_ins;
    Counts wrong_proofs;
  };

  // Null: a table of `capacity` rows is full of others.
  static Count* count_of(const Context& context, Counts& counts, const std::string& key,
                         std::int64_t capacity) {
    std::erase_if(counts, [&](const auto& each) { return each.second.until <= context.now(); });
    return counts.contains(key) || std::ssize(counts) < capacity ? &counts[key] : nullptr;
  }

  static bool take(const Context& context, Counts& counts, const std::string& address,
                   const char* limit, int periods) {
    Count* const count =
        address.empty() ? nullptr : count_of(context, counts, address, threshold("web.addresses"));
    if (count != nullptr && count->used++ == 0) {
      count->until =
          context.now() + std::chrono::seconds(periods * threshold("web.allowance_period_s"));
    }
    return count == nullptr || count->used <= threshold(limit);
  }

  void on_sign_in(const Context& context, const Visit& visit, bool is_let_through) {
    require(context,
            is_let_through == take(context, processes_.of(context.host).sign_ins, visit.address,
                                   "web.sign_ins_per_address", 5),
            "an address has a fixed number of sign-ins in five periods", visit.address);
  }

  void judge_lockout(const Context& context, const probe::Tracepoint& point) {
    if (const auto* judged = point.as<lottery::ProofJudged>()) {
      Counts& wrong = processes_.of(context.host).wrong_proofs;
      if (judged->is_right) {
        wrong.erase(judged->name);
      } else if (Count* const count = count_of(context, wrong, judged->name, INT64_MAX)) {
        *count = {count->used + 1,
                  context.now() + std::chrono::seconds(threshold("accounts.lockout_s"))};
      }
    } else if (const auto* checked = point.as<lottery::LockoutChecked>()) {
      const Count* const count =
          count_of(context, processes_.of(context.host).wrong_proofs, checked->name, 0);
      require(context,
              checked->may_try ==
                  (count == nullptr || count->used < threshold("accounts.wrong_passwords")),
              "a name is locked for a while after too many wrong passwords in a row",
              checked->name);
    }
  }

  PerProcess<Process> processes_;
};

template Checker make_property<RateLimits>(const SharedEvidence&);

}  // namespace properties
