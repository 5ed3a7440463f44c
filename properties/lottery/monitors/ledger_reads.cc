// S67: every read of the ledger is right, and waits exactly as long as its freshness needs. S8 sees
// only the reads of users; workers, auditor and staff rely on others. The rows of a user's
// history add up to the balance.
//
// Oracle: the reference, and the entries that the replica applies. Blind: the content of a read
// from a replica that lags; a history of more than one page.
#include "properties/lottery/evidence/reply_difference.h"
#include "properties/lottery/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/lottery/protocol/money.h"
#include "system/lottery/protocol/protocol.h"
#include "system/replica/tracepoints.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

constexpr std::chrono::seconds kWaitForFreshness(1);
constexpr std::chrono::milliseconds kWaitForNews(700);

bool hears_no_leader(const raft::Core& core) {
  return core.leader() == raft::kNobody || (core.leader() != core.id() && core.silent_ticks() >= 7);
}

bool is_long_poll(const lottery::LedgerQuery& query) {
  return query.operation == "news" || query.operation == "outcome";
}

}  // namespace

class LedgerReads final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* began = point.as<lottery::CallBegan>()) {
      if (const auto* query = std::get_if<lottery::LedgerQuery>(&began->call)) {
        on_began(context, *began, *query);
      }
    } else if (const auto* ended = point.as<lottery::CallEnded>()) {
      std::vector<Read>& reads = processes_.of(context.host).reads;
      if (const auto read = std::ranges::find(reads, ended->call, &Read::call);
          read != reads.end()) {
        ended->answers.at(0).status == 503 ? on_refusal(context, *read, *ended)
                                           : on_answer(context, *read, *ended);
        std::swap(*read, reads.back());
        reads.pop_back();
      }
    } else if (const auto* read = point.as<lottery::StateRead>()) {
      judge_content(context, *read);
    } else if (const auto* called = point.as<raft::Called>();
               called != nullptr && called->call.verb == raft::Verb::read_index) {
      require(
          context,
          !context.is_late(std::exchange(processes_.of(context.host).must_ask_at, std::nullopt)),
          "a linear read asks for its index at once");
    } else if (const auto* returned = point.as<raft::Returned>();
               returned != nullptr && returned->ready != nullptr) {
      Process& own = processes_.of(context.host);
      own.confirmed_at = returned->ready->reads.empty() ? own.confirmed_at : context.now();
    } else if (const auto* settled = point.as<replica::Settled>()) {
      on_applied(context, static_cast<std::int64_t>(settled->core.applied()));
    }
  }

 private:
  struct Read {
    const lottery::LedgerCall* call = nullptr;
    lottery::LedgerQuery query;
    simnet::Duration began_at{};
    std::int64_t least_index = 0;
    std::optional<simnet::Duration> fresh_at;  // unknown for a linear read
  };
  struct Process {
    std::vector<Read> reads;
    std::int64_t applied = 0;
    simnet::Duration applied_at{};
    simnet::Duration confirmed_at{};              // a read index
    std::optional<simnet::Duration> must_ask_at;  // for one
  };

  void on_applied(const Context& context, std::int64_t index) {
    Process& own = processes_.of(context.host);
    if (std::exchange(own.applied, index) == index) {
      return;
    }
    own.applied_at = context.now();
    for (Read& read : own.reads) {
      if (!read.fresh_at && read.query.level == lottery::kSession && read.least_index <= index) {
        read.fresh_at = context.now();
      }
    }
  }

  void on_began(const Context& context, const lottery::CallBegan& began,
                const lottery::LedgerQuery& query) {
    Process& own = processes_.of(context.host);
    Read read{&began.call,
              query,
              context.now(),
              query.level == lottery::kSession ? query.watermark : 0,
              {}};
    if (query.level == lottery::kLinear) {
      read.least_index = context.reference.applied_index();
      if (!own.must_ask_at && began.core.leader() != raft::kNobody) {
        own.must_ask_at = context.now();
      }
    } else if (std::cmp_less_equal(read.least_index, began.core.applied())) {
      read.fresh_at = context.now();
    }
    own.reads.push_back(std::move(read));
  }

  void on_refusal(const Context& context, const Read& read, const lottery::CallEnded& ended) {
    const std::string word = error_word(ended.answers.front().body);
    if (word == "no_leader") {
      require(context,
              hears_no_leader(ended.core) &&
                  (is_long_poll(read.query) || read.query.operation == "due"),
              "only a replica that hears no leader refuses to tell news", read.query.operation);
    } else if (word == "behind") {
      const simnet::Duration until = read.began_at + kWaitForFreshness;
      const bool is_out_of_service =
          read.query.level == lottery::kSession && !read.fresh_at &&
          ended.core.leader() == raft::kNobody &&
          std::ranges::find(ended.members, ended.core.id(), &lottery::LedgerMember::id)->learner;
      require(context,
              is_out_of_service || (!context.is_early(until) &&
                                    (read.fresh_at.value_or(until) >= until ||
                                     context.outside.has_struck(faults::Kind::clock_drift))),
              "a read is refused only if a second has not made it fresh", read.query.operation);
    }
  }

  void on_answer(const Context& context, const Read& read, const lottery::CallEnded& ended) {
    const lottery::LedgerAnswer& answer = ended.answers.front();
    const std::string& operation = read.query.operation;
    const Process& own = processes_.of(context.host);
    if (answer.status == 400) {
      return;
    }
    require(context, answer.index >= read.least_index, "a read is as fresh as asked", operation);
    require(context,
            !hears_no_leader(ended.core) || (operation != "due" && !is_long_poll(read.query)),
            "a replica that hears no leader does not say that nothing is new", operation);
    const simnet::Duration fresh_at =
        read.fresh_at.value_or(std::max(own.confirmed_at, own.applied_at));
    if (!is_long_poll(read.query)) {
      require(context, !context.is_late(fresh_at), "a fresh read is answered at once", operation);
    } else if (operation == "news"
                   ? rpc::decode_known<lottery::OutboxRows>(answer.body).last > read.query.after
                   : answer.status != 202) {
      require(context, !context.is_late(std::max(fresh_at, own.applied_at)),
              "news ends a long poll at once", operation);
    } else {
      require(context, !context.is_early(read.began_at + kWaitForNews),
              "a long poll waits for news", operation);
    }
    if (operation == "replica") {
      const auto view = rpc::decode_known<lottery::ReplicaView>(answer.body);
      const raft::Configuration& members = ended.core.configuration();
      require(context,
              std::cmp_equal(view.term, ended.core.term()) && view.applied == answer.index &&
                  view.leader.empty() == (ended.core.leader() == raft::kNobody) &&
                  view.voters.size() == members.voters.size() &&
                  view.learners.size() == members.learners.size(),
              "a replica tells operators its true state");
    }
  }

  void judge_content(const Context& context, const lottery::StateRead& read) {
    if (read.index != context.reference.applied_index()) {
      return;
    }
    if (read.query.operation == "history" && read.query.after == 0 && read.reply.status == 200) {
      check_sum_of_history(context, read);
    }
    if (const std::optional<lottery::Reply> right =
            context.reference.state().read(read.query, read.now_us)) {
      expect(same_reply(read.reply, *right), context.at, [&] {
        return context.host.name() + " replies " + reply_difference(read.reply, *right) +
               " to the read " + read.query.operation + " " + read.query.id;
      });
    }
  }

  void check_sum_of_history(const Context& context, const lottery::StateRead& read) {
    const auto history = rpc::decode_known<lottery::HistoryView>(read.reply.body);
    std::int64_t sum = 0;
    for (const auto* const rows : {&history.rows, &history.others}) {
      for (const lottery::HistoryRow& row : *rows) {
        sum += row.to_balance;
      }
    }
    const std::int64_t balance = context.reference.state().balance_of(read.query.user);
    expect(history.earlier != 0 || sum == balance, context.at,
           "the history of {} adds up to {}, and the balance is {}", read.query.user,
           lottery::money(sum), lottery::money(balance));
  }

  PerProcess<Process> processes_;
};

template Checker make_property<LedgerReads>(const SharedEvidence&);

}  // namespace properties
