// Pushes what happens to the users who are connected to this edge (protocol/push.h): to all when it
// concerns everybody, and to a user when it concerns him.
//
// A reader who is too slow is cut off when more waits for him than kQueueMax_bytes. He comes back,
// and gets what he has missed, as fast as he takes it. Nothing is ever left out silently.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "system/lottery/edge/feed.h"
#include "system/rpc/websocket.h"

namespace lottery {

class PushHub {
 public:
  PushHub(env::Env& env, Feed& feed);

  // Says who is signed in on a connection now. Empty: nobody. Null: that is unknown.
  using Identify = std::function<env::awaitable<std::optional<std::string>>()>;

  // The answer to a request while nobody can be served; else null.
  std::optional<rpc::HttpResponse> refusal() const;
  // Serves a connection until it ends. `identify` is asked before each of a user's own messages.
  env::awaitable<void> serve(env::Stream stream, rpc::HttpRequest request, Identify identify);

  std::int64_t connected() const { return static_cast<std::int64_t>(readers_.size()); }
  // So many users are connected to all edges.
  void set_everybody(std::int64_t users);

  // Passes a message on to those who want it.
  void tell(const Pushed& message);

  // Ends the connections of a user who has signed out. His other browsers connect again.
  void dismiss_user(const std::string& user);

  // Sends everybody to other edges, and takes nobody any more.
  void drain();

 private:
  struct Encoded {
    std::string json;
    bool is_private = false;
  };
  using Text = std::shared_ptr<const Encoded>;
  static Text encoded(const Pushed& message);
  struct Reader {
    Reader(env::Env& env, std::int64_t place, std::string name, rpc::WebSocket connection)
        : number(place), user(std::move(name)), socket(std::move(connection)), changed(env) {}

    const std::int64_t number;
    const std::string user;  // empty: a visitor
    Identify identify;
    std::set<std::string> topics;
    rpc::WebSocket socket;
    std::deque<Text> queue;
    std::size_t queued_bytes = 0;
    env::Condition changed;  // the queue, `open` or `farewell`
    bool open = true;
    std::optional<rpc::CloseCode> farewell = std::nullopt;  // the writer says it, and ends
  };
  using ReaderPtr = std::shared_ptr<Reader>;
  using Readers = std::map<std::int64_t, ReaderPtr>;  // by number

  env::awaitable<void> read_from(ReaderPtr reader);
  env::awaitable<void> write_to(ReaderPtr reader);
  // False when the connection is of no more use.
  env::awaitable<bool> write_next(ReaderPtr reader);
  static void end(Reader& reader);
  static void dismiss(Reader& reader, rpc::CloseCode why);
  // Waits until the reader has taken most of what is in his queue.
  static env::awaitable<void> room_for(ReaderPtr reader);
  // Whether the request makes sense, and the reader may have so many topics.
  static bool is_sound(const Subscribe& request, const Reader& reader);
  env::awaitable<void> send_missed(ReaderPtr reader, Wanted wanted);
  // Whether the user may know what is told about the topic.
  static bool concerns(std::string_view topic, std::string_view user);
  void forget(const ReaderPtr& reader);
  void push(const ReaderPtr& reader, const Text& text);
  Pushed here(std::string_view kind) const;

  env::Env& env_;
  Feed& feed_;
  Readers readers_;
  std::map<std::string, Readers, std::less<>> subscribers_;  // by topic
  std::int64_t served_ = 0;                                  // since the process started
  const std::string epoch_;                                  // of kHereTopic
  std::int64_t everybody_ = 0;
  std::int64_t counts_ = 0;  // how often `everybody_` has changed
  bool draining_ = false;
};

}  // namespace lottery
