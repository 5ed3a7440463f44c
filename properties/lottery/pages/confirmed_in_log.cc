// S84: what a page confirms is in the log at that moment, whether or not anybody relies on it
// later: an account, a password, a second factor, recovery codes, a limit, a break and a payout. S9
// and S52 do the same for purchases, and S58 for staff.
//
// Oracle: the commands that the ledger has accepted since the form was sent. Blind: whether the
// stored password, key and limit are the right ones, which S54 to S57 judge; sign-outs.
#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "properties/lottery/evidence/property.h"
#include "properties/lottery/pages/text.h"
#include "system/lottery/protocol/player_events.h"
#include "system/lottery/protocol/sha256.h"
#include "system/rpc/parse.h"

namespace properties {

class ConfirmedInLog final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (const auto* asked = event.as<lottery::AccountAsked>()) {
      Account& account = accounts_[asked->user];
      account.requests[asked->request] = {asked->deed, account.passwords, account.guards.size()};
    } else if (const auto* answered = event.as<lottery::AccountAnswered>()) {
      on_answer(at, *answered, evidence.reference);
    } else if (const auto* ordered = event.as<lottery::PlayerOrdered>()) {
      is_in_log_[{ordered->user, ordered->action}] = false;
    } else if (const auto* read = event.as<lottery::PlayerRead>()) {
      on_page(at, *read);
    }
    for (const Folded& folded : evidence.reference.folded()) {
      for (std::size_t i = 0; i < folded.replies.size(); ++i) {
        if (folded.replies[i].status == 200 || folded.replies[i].status == 202) {
          on_accepted(folded.entry.commands[i]);
        }
      }
    }
  }

 private:
  struct Request {
    std::string deed;
    std::size_t passwords = 0;  // as in Account, when it was sent
    std::size_t guards = 0;
  };
  struct Account {
    std::size_t passwords = 0;      // how many were stored
    std::vector<rpc::Json> guards;  // each version of the second factor and the recovery codes
    std::map<std::int64_t, Request> requests;
  };

  void on_accepted(const lottery::Command& command) {
    if (const auto* limit = std::get_if<lottery::SetLimit>(&command)) {
      is_in_log_[{limit->user, "/limits"}] = true;
    } else if (const auto* pause = std::get_if<lottery::TakeBreak>(&command)) {
      is_in_log_[{pause->user, "/breaks"}] = true;
    } else if (const auto* payout = std::get_if<lottery::Withdraw>(&command)) {
      is_in_log_[{payout->user, "/payouts"}] = true;
    } else if (const auto* put = std::get_if<lottery::SessionPut>(&command)) {
      const std::size_t dash = put->session.find('-') + 1;
      const auto account = accounts_.find(put->session.substr(dash));
      if (account != accounts_.end() && put->session.starts_with(lottery::kAccountNote)) {
        ++account->second.passwords;
      } else if (account != accounts_.end() && put->session.starts_with("guard-")) {
        account->second.guards.push_back(rpc::try_parse(put->data));
      }
    }
  }

  void on_page(simnet::Time at, const lottery::PlayerRead& read) {
    const auto known = is_in_log_.find({read.user, read.order});
    const std::string news = page_text::between(read.text, "Status: ");
    if ((read.order == "/limits" || read.order == "/breaks" || read.order == "/payouts") &&
        known != is_in_log_.end() && news.starts_with("Your ")) {
      expect(known->second, at, "{} says \"{}\", and that is not in the log",
             page_text::name_of(read), news);
    }
  }

  void on_answer(simnet::Time at, const lottery::AccountAnswered& answer,
                 const Reference& reference) {
    const Account& account = accounts_[answer.user];
    const auto found = account.requests.find(answer.request);
    if (!answer.refused.empty() || found == account.requests.end()) {
      return;
    }
    const Request& request = found->second;
    const auto was_stored = [&](const auto& fits) {
      return std::any_of(account.guards.begin() + static_cast<std::ptrdiff_t>(request.guards),
                         account.guards.end(),
                         [&](const rpc::Json& guard) { return guard.is_object() && fits(guard); });
    };
    const auto require = [&](bool is_stored, const char* what) {
      expect(is_stored, at, "a page confirms \"{}\" to {}, and {} in the log", request.deed,
             answer.user, what);
    };
    const auto has_factor = [](const rpc::Json& guard) { return !guard.value("salt", "").empty(); };
    const std::string& deed = request.deed;
    if (!answer.login.empty() && deed == "sign-up") {
      require(reference.state().sessions().all().contains(std::string(lottery::kAccountNote) +
                                                          answer.user),
              "the account is not");
    }
    if (!answer.login.empty() && (deed == "password" || deed == "recover")) {
      require(account.passwords > request.passwords, "no new password is");
    }
    if (!answer.login.empty() && deed == "factor") {
      require(was_stored(has_factor), "no second factor is");
    }
    if (!answer.login.empty() && (deed == "no-factor" || deed == "recover")) {
      require(was_stored(std::not_fn(has_factor)), "the second factor is still on");
    }
    if (deed == "codes" && !answer.recovery_codes.empty()) {
      // A form that is sent again gets the codes that it has made before.
      const bool were_current =
          request.guards > 0 && has_codes(account.guards[request.guards - 1], answer);
      require(were_current ||
                  was_stored([&](const rpc::Json& guard) { return has_codes(guard, answer); }),
              "these codes are not");
    }
  }

  static bool has_codes(const rpc::Json& guard, const lottery::AccountAnswered& answer) {
    const rpc::Json stored = guard.value("codes", rpc::Json::array());
    return std::ranges::all_of(answer.recovery_codes, [&](std::string code) {
      std::erase(code, '-');
      return std::count(stored.begin(), stored.end(), lottery::hex_of(lottery::sha256(code))) != 0;
    });
  }

  std::map<std::string, Account> accounts_;  // of those who have sent a request
  // By user and path of the form: whether the log has it since it was last sent.
  std::map<std::pair<std::string, std::string>, bool> is_in_log_;
};

template Checker make_property<ConfirmedInLog>(const SharedEvidence&);

}  // namespace properties
