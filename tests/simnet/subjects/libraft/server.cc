#include "tests/simnet/subjects/libraft/server.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>

namespace subject {
namespace {

constexpr std::int64_t kDisk_us = 5'000;
constexpr std::int64_t kNetwork_us = 10'000;

}  // namespace

void Server::must(int result, const char* call) const {
  if (result != 0) {
    std::fprintf(stderr, "libraft: %s: %s (%s)\n", call, raft_strerror(result), life_->raft.errmsg);
    std::abort();
  }
}

// Only as long as this life lasts.
void Server::later(std::int64_t us, std::function<void()> what) {
  cluster_.world_.at(cluster_.world_.now() + std::chrono::microseconds(us),
                     [life = life_, what = std::move(what)] {
                       if (!life->over) {
                         what();
                       }
                     });
}

// Writes happen one after the other. A crash loses those that are under way.
void Server::on_disk(std::function<void()> write, std::int64_t latest_us) {
  const simnet::Time now = cluster_.world_.now();
  const auto takes = std::chrono::microseconds(cluster_.choose(id_, 0, latest_us));
  life_->disk_free = std::max(life_->disk_free, now) + takes;
  later(std::chrono::duration_cast<std::chrono::microseconds>(life_->disk_free - now).count(),
        std::move(write));
}

void Server::fill_io() {
  raft_io& io = life_->io;
  io.version = 1;
  io.impl = life_;
  io.init = [](raft_io*, raft_id, const char*) { return 0; };
  io.close = [](raft_io*, raft_io_close_cb) {};
  io.load = [](raft_io* self, raft_term* term, raft_id* vote, raft_snapshot** snapshot,
               raft_index* start, raft_entry** entries, std::size_t* count) {
    const Disk& disk = of(self).disk_;
    *term = disk.term;
    *vote = disk.vote;
    *snapshot = nullptr;
    *start = 1;
    *entries = entries_for_raft(disk.log);
    *count = disk.log.size();
    return 0;
  };
  io.start = [](raft_io* self, unsigned ms, raft_io_tick_cb tick, raft_io_recv_cb receive) {
    Server& server = of(self);
    server.life_->tick = tick;
    server.life_->receive = receive;
    server.tick_after(server.life_, std::chrono::milliseconds(ms));
    return 0;
  };
  io.bootstrap = [](raft_io* self, const raft_configuration* servers) {
    raft_buffer encoded{};
    const int result = raft_configuration_encode(servers, &encoded);
    of(self).disk_ = {1, 0, {{1, RAFT_CHANGE, {static_cast<char*>(encoded.base), encoded.len}}}};
    raft_free(encoded.base);
    return result;
  };
  io.set_term = [](raft_io* self, raft_term term) {
    of(self).disk_.term = term;
    of(self).disk_.vote = 0;
    return 0;
  };
  io.set_vote = [](raft_io* self, raft_id vote) {
    of(self).disk_.vote = vote;
    return 0;
  };
  io.append = [](raft_io* self, raft_io_append* request, const raft_entry* entries, unsigned count,
                 raft_io_append_cb done) {
    Server& server = of(self);
    server.on_disk(
        [&server, request, done, added = entries_from(entries, count)] {
          server.disk_.log.insert(server.disk_.log.end(), added.begin(), added.end());
          done(request, 0);
        },
        kDisk_us);
    return 0;
  };
  io.truncate = [](raft_io* self, raft_index index) {
    Server& server = of(self);
    server.on_disk([&server, index] { server.disk_.log.resize(index - 1); }, 0);
    return 0;
  };
  io.send = [](raft_io* self, raft_io_send* request, const raft_message* message,
               raft_io_send_cb done) { return of(self).send(request, *message, done); };
  io.time = [](raft_io* self) {
    const auto now = of(self).cluster_.world_.now().time_since_epoch();
    return static_cast<raft_time>(
        std::chrono::duration_cast<std::chrono::milliseconds>(now).count());
  };
  io.random = [](raft_io* self, int low, int high) {
    return static_cast<int>(of(self).cluster_.choose(of(self).id_ + 100, low, high));
  };
}

void Server::tick_after(Life* life, simnet::Duration period) {
  later(std::chrono::duration_cast<std::chrono::microseconds>(period).count(),
        [this, life, period] {
          life->tick(&life->io);
          tick_after(life, period);
        });
}

void Server::start() {
  life_ = new Life;
  life_->server = this;
  fill_io();
  applied_.clear();
  life_->fsm.version = 1;
  life_->fsm.data = this;
  life_->fsm.apply = [](raft_fsm* fsm, const raft_buffer* command, void** result) {
    *result = nullptr;
    static_cast<Server*>(fsm->data)->applied_.emplace_back(static_cast<const char*>(command->base),
                                                           command->len);
    return 0;
  };
  must(raft_init(&life_->raft, &life_->io, &life_->fsm, id_, std::to_string(id_).c_str()), "init");
  raft_set_snapshot_threshold(&life_->raft, 1'000'000);
  if (disk_.log.empty()) {
    raft_configuration servers{};
    raft_configuration_init(&servers);
    for (raft_id id = 1; id <= kServers; ++id) {
      must(raft_configuration_add(&servers, id, std::to_string(id).c_str(), RAFT_VOTER), "add");
    }
    must(raft_bootstrap(&life_->raft, &servers), "bootstrap");
    raft_configuration_close(&servers);
  }
  must(raft_start(&life_->raft), "start");
}

void Server::crash() {
  life_->over = true;
  life_ = nullptr;
}

std::string Server::log() const {
  std::string text;
  for (const Entry& entry : disk_.log) {
    if (entry.type == RAFT_COMMAND) {
      text += " " + entry.data + " (" + std::to_string(entry.term) + ")";
    }
  }
  return text.empty() ? " nothing" : text;
}

void Server::propose(const std::string& command) {
  struct Request {
    struct raft_apply apply {};
    Server* server = nullptr;
    std::string command;
  };
  auto* request = new Request{{}, this, command};
  request->apply.data = request;
  raft_buffer buffer{raft_malloc(command.size()), command.size()};
  std::copy_n(command.data(), command.size(), static_cast<char*>(buffer.base));
  const int result = raft_apply(
      &life_->raft, &request->apply, &buffer, 1, [](struct raft_apply* apply, int status, void*) {
        const std::unique_ptr<Request> over(static_cast<Request*>(apply->data));
        if (status == 0) {
          over->server->cluster_.acknowledged_.push_back(over->command);
          if (over->command != "last") {
            over->server->cluster_.tell(*over->server, "acknowledges " + over->command);
          }
        }
      });
  if (result != 0) {
    raft_free(buffer.base);
    delete request;
  }
}

// The leader takes `last_log_index` for the number of entries that are as its own.
void Server::check_claim(raft_id leader, raft_append_entries_result& result) {
  const raft_index compared = life_->compared[leader];
  if (result.rejected != 0 || result.last_log_index <= compared) {
    return;
  }
  cluster_.tell(*this, "tells server-" + std::to_string(leader) + " that it has " +
                           std::to_string(result.last_log_index) + " entries, of which only " +
                           std::to_string(compared) + " were compared:" + log());
  if (cluster_.repaired_) {
    result.last_log_index = compared;
  }
}

int Server::send(raft_io_send* request, const raft_message& message, raft_io_send_cb done) {
  Server& to = *cluster_.servers_[message.server_id - 1];
  later(0, [request, done] { done(request, 0); });
  Message copy{message, {}};
  if (message.type == RAFT_IO_APPEND_ENTRIES) {
    copy.entries = entries_from(message.append_entries.entries, message.append_entries.n_entries);
  }
  if (message.type == RAFT_IO_APPEND_ENTRIES_RESULT) {
    check_claim(message.server_id, copy.content.append_entries_result);
  }
  simnet::Time& arrives = arrives_[message.server_id];  // a connection keeps the order
  arrives = std::max(
      arrives, cluster_.world_.now() + std::chrono::microseconds(cluster_.choose(
                                           10 * id_ + message.server_id + 1000, 100, kNetwork_us)));
  if (cuts_ == 0 && to.cuts_ == 0 && to.life_ != nullptr) {
    cluster_.world_.at(arrives, [this, &to, life = to.life_, copy = std::move(copy)] {
      if (!life->over && cuts_ == 0 && to.cuts_ == 0) {
        to.receive(copy, id_);
      }
    });
  }
  return 0;
}

void Server::receive(const Message& message, raft_id from) {
  const std::string address = std::to_string(from);
  raft_message own = message.content;
  own.server_id = from;
  own.server_address = address.c_str();
  if (own.type == RAFT_IO_APPEND_ENTRIES) {
    own.append_entries.entries = entries_for_raft(message.entries);
    life_->compared[from] = own.append_entries.prev_log_index + own.append_entries.n_entries;
  }
  life_->receive(&life_->io, &own);
}

}  // namespace subject
