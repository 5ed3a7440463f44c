// What the ledger announces, as this edge knows it. The feed follows the outbox at the nearest
// replica, so that announcements travel once to each region and each edge, and no single server has
// to pass them on to all. It reads nothing until somebody wants to know.
//
// Draws are remembered with all their announcements, because everybody asks about them. What
// concerns one user is read from the ledger when he has missed something.
//
// Limits: an edge that starts after a draw's announcement number kOutboxReach never learns its
// result. Beyond kDrawsKept draws it forgets those that nobody has asked about for a minute, and
// names about which nothing was announced, which anybody may invent.
//
// A replica that hears of no leader says so, and the feed then reads at another one.
//
// Messages of one topic are numbered. A page that was away says which one it has shown last, and
// gets the rest. What comes meanwhile it holds back until the gap is closed. Corrections reach it
// the same way, and what concerns only its user: payments and prizes. A page that opens gets the
// balance first.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "system/env/task_group.h"
#include "system/env/waiter.h"
#include "system/lottery/ledger/ledger_client.h"
#include "system/lottery/protocol/announcements.h"
#include "system/lottery/protocol/push.h"

namespace lottery {

class Feed {
 public:
  // `told` is called with each new message, in the order of its topic, whether or not anybody has
  // asked about the topic.
  Feed(env::Env& env, const LedgerMembers& ledger, std::string_view region,
       std::function<void(const Pushed&)> told);

  // The messages that follow `wanted`, or one of kind "state" (protocol/push.h), and at the end one
  // of kind "position". What comes later is passed to `told`, perhaps before this returns. Empty
  // when no replica answers.
  env::awaitable<std::vector<Pushed>> since(Wanted wanted);

  // The result of the draw, if it is published and this edge knows it. `index`: nothing was
  // announced about the draw after it, up to this entry of the log. When nothing is known, the feed
  // begins to follow the draw.
  struct Result {
    std::int64_t offset = 0;  // of the announcement
    std::int64_t index = 0;
    std::string body;  // the encoded DrawResultView
  };
  std::optional<Result> result(const std::string& draw);

  // Ends the following.
  void stop();

 private:
  struct Draw {
    AnnouncedResult result;
    std::vector<Pushed> told;  // all announcements
    std::int64_t index = 0;    // of the log, when they were last read
    std::int64_t sequence = 0;  // of the last one, unless `index` is known to cover it
    bool known = false;        // they have been read, or nothing was left out since the first
    env::WaiterPtr<bool> reading = nullptr;
    env::Instant used;  // when it was last announced or asked about
  };

  void begin();
  env::awaitable<void> follow();
  // False when the row has to be read again later.
  env::awaitable<bool> take(OutboxRow row);
  // Makes sure that the draw is known. Those who ask at the same time share one read. False when no
  // replica answers.
  env::awaitable<bool> know(std::string topic);
  env::awaitable<void> begin_to_know(std::string topic);
  void add(Draw& draw, const OutboxRow& row);
  void make_room();
  // Reads the announcements of the draw that are not known yet. False when no replica answers.
  env::awaitable<bool> catch_up(std::string topic);
  env::awaitable<std::vector<Pushed>> of_draw(Wanted wanted);
  env::awaitable<std::vector<Pushed>> of_user(Wanted wanted);
  // What somebody sees who opens the page: his account. Null when no replica answers.
  env::awaitable<std::optional<std::string>> account_of(std::string topic, std::int64_t index);

  env::Env& env_;
  LedgerClient ledger_;
  const std::function<void(const Pushed&)> told_;
  std::map<std::string, Draw, std::less<>> draws_;
  std::int64_t sequence_ = -1;  // of the last notification that was taken; -1: not known yet
  std::int64_t index_ = 0;      // of the log, as far as it was read
  std::int64_t complete_ = 0;   // all notifications up to this entry have been taken
  std::int64_t complete_sequence_ = 0;  // the last of them
  bool following_ = false;
  env::Condition begun_;
  env::TaskGroup work_;
};

}  // namespace lottery
