#include "system/lottery/edge/push_hub.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr std::size_t kQueueMax_bytes = 256 * 1024;
constexpr std::size_t kTopicsMax = 50;  // of one reader
// The edge speaks at least so often, so that both sides notice when the connection is dead.
constexpr env::Duration kBeat = std::chrono::seconds(20);
constexpr env::Duration kSilence = std::chrono::seconds(45);
constexpr env::Duration kAskAgain = std::chrono::milliseconds(500);  // when no replica answers

}  // namespace

PushHub::PushHub(env::Env& env, Feed& feed)
    : env_(env),
      feed_(feed),
      epoch_(std::string(env.host_name()) + "-" + std::to_string(env.random("push.epoch"))) {}

std::optional<rpc::HttpResponse> PushHub::refusal() const {
  if (draining_) {
    const ErrorView error{"going_away", "Connect again, to another server."};
    return rpc::json_response(503, rpc::encode(error));
  }
  return std::nullopt;
}

env::awaitable<void> PushHub::serve(env::Stream stream, rpc::HttpRequest request,
                                    Identify identify) {
  std::optional<std::string> user = co_await identify();
  if (!user || draining_) {
    co_return;
  }
  env::Result<rpc::WebSocket> socket =
      co_await rpc::accept_websocket(std::move(stream), std::move(request));
  if (!socket) {
    co_return;
  }
  socket->expect_life(env_, kSilence);
  const auto reader =
      std::make_shared<Reader>(env_, ++served_, std::move(*user), std::move(*socket));
  reader->identify = std::move(identify);
  if (draining_) {
    reader->farewell = rpc::CloseCode::going_away;
  }
  readers_.emplace(reader->number, reader);
  env::spawn(env_, write_to(reader));
  co_await read_from(reader);
  if (!reader->farewell) {
    end(*reader);
  }
  forget(reader);
}

void PushHub::end(Reader& reader) {
  reader.open = false;
  reader.socket.cut();
  reader.changed.notify_all();
}

void PushHub::dismiss(Reader& reader, rpc::CloseCode why) {
  reader.farewell = why;
  reader.changed.notify_all();
}

void PushHub::forget(const ReaderPtr& reader) {
  readers_.erase(reader->number);
  for (const std::string& topic : reader->topics) {
    const auto subscribers = subscribers_.find(topic);
    subscribers->second.erase(reader->number);
    if (subscribers->second.empty()) {
      subscribers_.erase(subscribers);
    }
  }
}

env::awaitable<void> PushHub::read_from(ReaderPtr reader) {
  while (reader->open && !reader->farewell) {
    const env::Result<std::string> text = co_await reader->socket.read();
    if (!text) {
      co_return;
    }
    const auto request = rpc::try_decode<Subscribe>(*text);
    if (!request || !is_sound(*request, *reader)) {
      probe::hit<"push.message_without_sense">();
      dismiss(*reader, rpc::CloseCode::policy_violation);
      co_return;
    }
    for (const Wanted& wanted : request->topics) {
      if (concerns(wanted.topic, reader->user)) {
        reader->topics.insert(wanted.topic);
        subscribers_[wanted.topic].emplace(reader->number, reader);
      }
    }
    for (const Wanted& wanted : request->topics) {
      if (concerns(wanted.topic, reader->user)) {
        Wanted copy = wanted;
        co_await send_missed(reader, std::move(copy));
      }
    }
  }
}

bool PushHub::is_sound(const Subscribe& request, const Reader& reader) {
  const auto more = std::ranges::count_if(
      request.topics, [&](const Wanted& wanted) { return !reader.topics.contains(wanted.topic); });
  return reader.topics.size() + static_cast<std::size_t>(more) <= kTopicsMax &&
         std::ranges::all_of(request.topics,
                             [](const Wanted& wanted) { return wanted.offset >= 0; });
}

bool PushHub::concerns(std::string_view topic, std::string_view user) {
  return topic == kHereTopic || topic.starts_with("draw:") || topic == user_topic(user);
}

env::awaitable<void> PushHub::send_missed(ReaderPtr reader, Wanted wanted) {
  if (wanted.topic == kHereTopic) {
    const bool knows = wanted.epoch == epoch_ && wanted.offset == counts_;
    const Pushed now = here(knows ? "position" : "state");
    push(reader, encoded(now));
    co_return;
  }
  while (reader->open) {
    Wanted copy = wanted;
    const std::vector<Pushed> missed = co_await feed_.since(std::move(copy));
    for (const Pushed& message : missed) {
      co_await room_for(reader);
      push(reader, encoded(message));
    }
    if (!missed.empty()) {
      co_return;
    }
    co_await env::sleep_for(env_, kAskAgain);
  }
}

env::awaitable<void> PushHub::room_for(ReaderPtr reader) {
  while (reader->open && reader->queued_bytes > kQueueMax_bytes / 4) {
    co_await reader->changed.wait();
  }
}

env::awaitable<void> PushHub::write_to(ReaderPtr reader) {
  env::Instant beat = env_.now() + kBeat;
  while (reader->open && !reader->farewell) {
    if (!reader->queue.empty()) {
      reader->open = co_await write_next(reader);
    } else if (env_.now() >= beat) {
      beat = env_.now() + kBeat;
      push(reader, encoded(here("position")));
      const env::error_code error = co_await reader->socket.ping();
      reader->open = reader->open && !error;
    } else {
      co_await reader->changed.wait_until(beat);
    }
  }
  if (reader->open) {
    co_await reader->socket.close(*reader->farewell);
  }
  end(*reader);
}

env::awaitable<bool> PushHub::write_next(ReaderPtr reader) {
  const Text text = std::move(reader->queue.front());
  reader->queue.pop_front();
  if (text->is_private) {
    const std::optional<std::string> user = co_await reader->identify();
    if (user != reader->user) {  // they have signed out, perhaps at another edge
      dismiss(*reader, rpc::CloseCode::going_away);
      co_return reader->open;
    }
  }
  const env::error_code error = co_await reader->socket.write(text->json);
  const bool was_full = reader->queued_bytes > kQueueMax_bytes / 4;
  reader->queued_bytes -= text->json.size();
  if (was_full) {
    reader->changed.notify_all();
  }
  co_return reader->open && !error;
}

PushHub::Text PushHub::encoded(const Pushed& message) {
  return std::make_shared<const Encoded>(
      Encoded{rpc::encode(message), message.topic.starts_with("user:")});
}

void PushHub::tell(const Pushed& message) {
  const auto found = subscribers_.find(message.topic);
  if (found == subscribers_.end()) {
    return;
  }
  const Text text = encoded(message);
  for (const auto& [number, reader] : found->second) {
    push(reader, text);
  }
}

void PushHub::push(const ReaderPtr& reader, const Text& text) {
  reader->queue.push_back(text);
  reader->queued_bytes += text->json.size();
  if (reader->queued_bytes > kQueueMax_bytes) {
    probe::hit<"push.reader_was_too_slow">();
    end(*reader);
  }
  reader->changed.notify_all();
}

Pushed PushHub::here(std::string_view kind) const {
  return {std::string(kHereTopic), epoch_, counts_, std::string(kind), std::to_string(everybody_)};
}

void PushHub::set_everybody(std::int64_t users) {
  if (users != everybody_) {
    everybody_ = users;
    ++counts_;
    tell(here("count"));
  }
}

void PushHub::dismiss_user(const std::string& user) {
  for (const auto& [number, reader] : readers_) {
    if (reader->user == user) {
      dismiss(*reader, rpc::CloseCode::going_away);
    }
  }
}

void PushHub::drain() {
  draining_ = true;
  for (const auto& [number, reader] : readers_) {
    dismiss(*reader, rpc::CloseCode::going_away);
  }
}

}  // namespace lottery
