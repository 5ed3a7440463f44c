#include "properties/lottery/universe/inspector.h"

#include "system/env/async.h"
#include "system/lottery/ledger/ledger_client.h"
#include "system/lottery/protocol/ledger_call.h"
#include "system/lottery/protocol/player_events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/replica/codec.h"
#include "system/rpc/binary.h"
#include "system/rpc/frame.h"
#include "system/rpc/http.h"

namespace properties {
namespace {

// Of the malformed messages. A replica that believed one would be in this term.
constexpr raft::Term kStrayTerm = 1'000'000;
constexpr env::Duration kInspectorPatience = std::chrono::seconds(2);

struct LedgerCheck {
  std::string name;
  std::string call;
  int status = 0;
  std::string words;
};

std::vector<LedgerCheck> ledger_checklist() {
  const auto read = [](const char* operation, int status, const char* words,
                       const char* level = "stale") {
    const lottery::LedgerQuery query{operation, "none", "nobody", level, 0, 0};
    return LedgerCheck{std::string(level) + " read " + operation, lottery::encode_call(query),
                       status, words};
  };
  const auto change = [](const char* action, std::int64_t member) {
    return LedgerCheck{action + (" " + std::to_string(member)),
                       lottery::encode_call(lottery::MemberChange{action, member}), 400,
                       "bad_request"};
  };
  const lottery::Proposals huge{lottery::CloseDraw{std::string(70'000, 'x')}};
  return {read("replica", 200, "voters"),
          read("states", 200, "["),
          read("figures", 200, "at_bank"),
          read("payout", 404, "not_found"),
          read("purchase", 404, "not_found"),
          read("wins_task", 404, "not_found"),
          read("money", 404, "not_found"),
          read("result", 404, "not_found"),
          read("unbooked", 400, "bad_request"),
          read("nothing", 400, "bad_request"),
          read("news", 400, "bad_request", "eventual"),
          change("demote", 1),
          change("add", 99),
          change("promote", 99),
          {"a command of 70 kB", lottery::encode_call(huge), 400, "bad_request"},
          {"bytes that are no call", "no call", 400, "bad_request"}};
}

// Each breaks one rule of the format.
std::vector<raft::Message> malformed_messages(raft::NodeId to) {
  std::vector<raft::Message> all;
  const auto add = [&](raft::MessageKind kind = raft::MessageKind::append) -> raft::Message& {
    raft::Message& message = all.emplace_back();
    message.kind = kind;
    message.from = to == 1 ? 2 : 1;
    message.to = to;
    message.term = kStrayTerm;
    message.log_index = message.log_term = 2;
    return message;
  };
  add().to = 99;
  add().from = to;
  add().from = raft::kNobody;
  add().term = 0;
  add().log_index = 0;
  add().log_term = kStrayTerm + 1;
  add(raft::MessageKind::vote).log_term = kStrayTerm;
  add(raft::MessageKind::snapshot).snapshot = {2, 2, {{1}, {}}};  // without its state
  add(static_cast<raft::MessageKind>(99));
  add().snapshot.configuration = {{1}, {1}};
  add().entries = {{4, 2, raft::EntryKind::command, ""}};
  add().entries = {{3, 1, raft::EntryKind::command, ""}};
  add().entries = {{3, kStrayTerm + 1, raft::EntryKind::command, ""}};
  for (const char* members :
       {"v1", ";l", "x1;l", "v;l", "v0;l", "vx;l", "v1,;l", "v1x;l", "v2,1;l", "v1;l1"}) {
    add().entries = {{3, 2, raft::EntryKind::configuration, members}};
  }
  return all;
}

std::vector<std::string> malformed_frames(raft::NodeId to) {
  using enum replica::FrameKind;
  std::vector<std::string> frames{
      "no frame",
      replica::encode_frame(snapshot_answer, ""),
      replica::encode_frame(snapshot_here, ""),
      replica::encode_frame(founding_answer, ""),
      replica::encode_frame(static_cast<replica::FrameKind>(99), ""),
      replica::encode_frame(snapshot_begin, encode(replica::SnapshotBegin())),
      replica::encode_frame(snapshot_chunk, encode(replica::SnapshotChunk{0, "of no snapshot"}))};
  for (const raft::Message& message : malformed_messages(to)) {
    frames.push_back(replica::encode_frame(messages, replica::encode_messages({message})));
  }
  raft::Message sound = malformed_messages(to).front();
  sound.to = to;
  frames.push_back(replica::encode_frame(messages, replica::encode_messages({sound})));
  frames.back()[2] ^= 1;  // in the checksum
  return frames;
}

class Inspector {
 public:
  Inspector(env::Env& env, const std::vector<lottery::Site>& sites) : env_(env), sites_(sites) {}

  env::awaitable<void> work() {
    for (;;) {
      co_await env::sleep_for(env_, std::chrono::seconds(2));
      const lottery::LedgerMember replica = pick(lottery::ledger_members(sites_));
      co_await send_a_frame(replica);
      co_await ask_replica(replica.host, checks_.front());
      LedgerCheck check = pick(checks_);
      co_await ask_replica(replica.host, std::move(check));
      if (env_.random("inspector") % 8 == 0) {
        co_await ask_about_the_provider();
        co_await read_lists();
      }
    }
  }

 private:
  template <class Value>
  Value pick(const std::vector<Value>& values) {
    return values[env_.random("inspector") % values.size()];
  }

  void tell(const LedgerCheck& check, std::int64_t status, const std::string& answer) {
    const lottery::TesterGot got{kInspectorHost, check.name, check.status, check.words,
                                 status,         answer,     INT64_MAX};
    env_.emit(got);
  }

  env::awaitable<void> send_a_frame(lottery::LedgerMember replica) {
    env::Endpoint port{replica.host, lottery::kReplicaPort};
    env::Result<env::Stream> stream = co_await env_.connect(std::move(port), kInspectorPatience);
    if (stream) {
      const std::string frame = pick(malformed_frames(replica.id));
      stream->expires_at(env_.now() + kInspectorPatience);
      co_await rpc::write_frame(*stream, frame);
    }
  }

  env::awaitable<void> ask_replica(std::string host, LedgerCheck check) {
    constexpr int kNotLeader = 421;
    rpc::FrameClient client(env_, {host, lottery::kLedgerPort});
    const env::Result<std::string> bytes = co_await client.request(check.call, kInspectorPatience);
    if (!bytes) {
      co_return;
    }
    const lottery::LedgerAnswer answer = rpc::unpack<lottery::LedgerAnswers>(*bytes).at(0);
    if (answer.status != kNotLeader) {
      tell(check, answer.status, answer.body);
    }
    if (check.name == checks_.front().name && answer.status == 200) {
      const bool is_misled =
          std::cmp_greater_equal(rpc::decode<lottery::ReplicaView>(answer.body).term, kStrayTerm);
      tell({"a malformed Raft message to " + host, "", 200, "no new term"}, 200,
           is_misled ? "its term" : "no new term");
    }
  }

  // Old rows, which may be in the archive by now.
  env::awaitable<void> read_lists() {
    const auto say = [this](const char* list, bool is_whole) {
      tell({list, "", 200, "whole"}, 200, is_whole ? "whole" : "with gaps");
    };
    std::string name = "user-1";
    const lottery::Freshness any_state{std::string(lottery::kSession), 0};
    const env::Result<lottery::LedgerReply> history = co_await ledger_.history(name, any_state);
    if (history) {
      const auto told = rpc::decode<lottery::HistoryView>(history->body);
      say("the history of user-1",
          told.rows.empty() ||
              told.rows.back().place - told.rows.front().place + 1 == std::ssize(told.rows));
    }
    name = "draw-1";
    const env::Result<lottery::TicketRows> tickets = co_await ledger_.tickets(name, 0, 0);
    if (tickets) {
      say("the tickets of draw-1",
          tickets->rows.empty() || tickets->rows.back().number == std::ssize(tickets->rows));
    }
    co_await ledger_.log_time();  // S67 judges the answer
  }

  env::awaitable<void> ask_about_the_provider() {
    rpc::HttpClient client(env_, pick(lottery::http_endpoints(sites_, lottery::Role::app)));
    rpc::HttpRequest request{"GET", std::string(lottery::kProviderHealthPath), {}, {}};
    const env::Result<rpc::HttpResponse> response =
        co_await client.request(std::move(request), kInspectorPatience);
    // An app server may not know of the provider yet.
    const bool may_have_one = !lottery::http_endpoints(sites_, lottery::Role::payments).empty();
    if (response) {
      tell({"GET /provider", "", may_have_one && response->status != 404 ? 200 : 404, "{"},
           response->status, response->body);
    }
  }

  env::Env& env_;
  const std::vector<lottery::Site>& sites_;
  lottery::LedgerClient ledger_{env_, lottery::ledger_members(sites_)};
  const std::vector<LedgerCheck> checks_ = ledger_checklist();
};

}  // namespace

std::shared_ptr<void> start_inspector(env::Env& env, const std::vector<lottery::Site>& sites) {
  auto inspector = std::make_shared<Inspector>(env, sites);
  env::spawn(env, inspector->work());
  return inspector;
}

}  // namespace properties
