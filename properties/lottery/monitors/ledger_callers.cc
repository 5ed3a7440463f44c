// S70: services send the ledger well-formed calls for work that is due, and follow its leader.
//
// Oracle: the answers that each client has had, and those that any replica has given about work.
// Blind: where a client's reads go after its first; needless work of a kind that has been due
// before.
#include <tuple>

#include "properties/lottery/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

// Lower is better: learners have no other work, and a replica that joins later may know nothing.
std::tuple<bool, bool, bool> read_rank(const lottery::LedgerMember& member,
                                       const std::string& near) {
  return {member.joins_later, !member.joins_later && !member.learner,
          !near.empty() && member.region != near};
}

// Nothing in it comes from a person.
bool is_made_by_a_service(const lottery::Command& command) {
  const std::string_view type = std::visit([](const auto& each) { return each.kType; }, command);
  return type.starts_with("record_") || type.starts_with("lease_") || type.ends_with("_job") ||
         type.ends_with("_lock") || type == "open_draw" || type == "seal_draw" ||
         type == "use_provider" || type == "credit_prizes";
}

}  // namespace

class LedgerCallers final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* made = point.as<lottery::ClientMade>()) {
      Client& client =
          client_at(context, made->client) = {made->client, {}, std::string(made->near)};
      std::ranges::copy_if(made->members, std::back_inserter(client.members), std::logical_not(),
                           &lottery::LedgerMember::learner);
      std::ranges::copy_if(made->members, std::back_inserter(client.members),
                           &lottery::LedgerMember::learner);
    } else if (const auto* asks = point.as<lottery::ClientAsks>()) {
      Client& client = client_at(context, asks->client);
      if (asks->query != nullptr) {
        on_read(context, *asks, client);
        return;
      }
      require(context, asks->host == client.members.at(client.leader).host,
              "a client stays with a leader that answers, follows a hint, and else tries the next "
              "voter",
              asks->host);
      if (asks->commands != nullptr) {
        on_commands(context, *asks->commands, client);
      }
    } else if (const auto* heard = point.as<lottery::ClientHeard>()) {
      on_heard(context, *heard, client_at(context, heard->client));
    } else if (const auto* read = point.as<lottery::StateRead>();
               read != nullptr && read->query.operation == "due") {
      const auto due = rpc::decode_known<lottery::DueView>(read->reply.body);
      ever_due_.draws |= due.draws;
      ever_due_.holds |= due.holds;
      ever_due_.jobs |= due.jobs;
      if (due.first_not_after_us != 0) {
        first_not_after_us_ = std::min(first_not_after_us_, due.first_not_after_us);
      }
    }
  }

 private:
  struct Client {
    const void* address = nullptr;
    lottery::LedgerMembers members;  // voters first
    std::string near;
    std::size_t leader = 0;       // as far as it can know
    std::int64_t calls = 0;       // with commands, under way
    bool may_avoid_some = false;  // replicas, because of how they have answered
  };

  Client& client_at(const Context& context, const void* address) {
    std::vector<Client>& clients = clients_.of(context.host);
    const auto found = std::ranges::find(clients, address, &Client::address);
    return found != clients.end() ? *found : clients.emplace_back();
  }

  void on_read(const Context& context, const lottery::ClientAsks& asks, Client& client) {
    const lottery::LedgerQuery& query = *asks.query;
    require(
        context,
        query.watermark >= 0 && (query.operation != "outbox" || query.level == lottery::kLinear),
        "a read names the freshness that it needs", query.operation);
    if (!std::exchange(client.may_avoid_some, true)) {
      const auto rank = [&](const lottery::LedgerMember& member) {
        return read_rank(member, client.near);
      };
      require(context,
              rank(*std::ranges::find(client.members, asks.host, &lottery::LedgerMember::host)) ==
                  rank(std::ranges::min(client.members, {}, rank)),
              "reads go to learners first, and to near replicas", asks.host);
    }
  }

  void on_commands(const Context& context, const lottery::Proposals& commands, Client& client) {
    require(context,
            ++client.calls <= 2 * threshold("ledger.calls_per_client") && !commands.empty(),
            "a client has few calls under way, and no empty one");
    for (auto i = static_cast<std::size_t>(threshold("ledger.commands_per_call"));
         i < commands.size(); ++i) {
      require(context, relies_on(commands[i], commands[i - 1]), "a call keeps to its size");
    }
    for (const lottery::Command& command : commands) {
      const auto* const end = std::get_if<lottery::EndBankCalls>(&command);
      require(context,
              (ever_due_.draws || !std::holds_alternative<lottery::CloseDraws>(command)) &&
                  (ever_due_.holds || !std::holds_alternative<lottery::ExpireHolds>(command)) &&
                  (ever_due_.jobs || !std::holds_alternative<lottery::LeaseJobs>(command)) &&
                  (end == nullptr || end->as_of_us >= first_not_after_us_),
              "a worker fills the log only with work that was due");
    }
  }

  void on_heard(const Context& context, const lottery::ClientHeard& heard, Client& client) {
    constexpr int kNotLeader = 421;
    const bool is_change = heard.commands == nullptr;
    const auto move_on = [&](const std::string& hint) {
      const auto named = static_cast<std::size_t>(
          std::ranges::find(client.members, hint, &lottery::LedgerMember::host) -
          client.members.begin());
      const auto voters = static_cast<std::size_t>(
          std::ranges::count(client.members, false, &lottery::LedgerMember::learner));
      if (client.members.at(client.leader).host == heard.host) {  // else it knows better by now
        client.leader = named < client.members.size() && named != client.leader
                            ? named
                            : (client.leader + 1) % voters;
      }
    };
    client.calls -= is_change ? 0 : 1;
    if (heard.answers == nullptr) {
      client.may_avoid_some = true;
      move_on("");
      return;
    }
    for (std::size_t i = 0; i < heard.answers->size(); ++i) {
      const lottery::LedgerAnswer& answer = (*heard.answers)[i];
      if (answer.status == kNotLeader) {
        move_on(rpc::decode_known<lottery::ErrorView>(answer.body).detail);
      } else if (answer.status >= 500 && !is_change) {
        move_on("");
      } else if (answer.status == 400 && !is_change) {
        require(context, !is_made_by_a_service(heard.commands->at(i)),
                "a service's own commands are well-formed");
      }
    }
  }

  PerProcess<std::vector<Client>> clients_;
  // What any replica has called due so far, with the earliest end of a bank call.
  lottery::DueView ever_due_;
  std::int64_t first_not_after_us_ = INT64_MAX;
};

template Checker make_property<LedgerCallers>(const SharedEvidence&);

}  // namespace properties
