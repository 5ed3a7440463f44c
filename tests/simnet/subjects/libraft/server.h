// One server of the cluster: its disk, and the library's state while it runs.
#pragma once

#include <array>
#include <functional>

#include "tests/simnet/subjects/libraft/cluster.h"

namespace subject {

class Server {
 public:
  Server(Cluster& cluster, raft_id id) : cluster_(cluster), id_(id) {}

  void start();
  void crash();
  void cut(bool on) { cuts_ += on ? 1 : -1; }

  raft_id id() const { return id_; }
  bool up() const { return life_ != nullptr; }
  bool leads() const { return life_ != nullptr && raft_state(&life_->raft) == RAFT_LEADER; }
  raft_term term() const { return disk_.term; }
  raft_index committed() const { return life_ != nullptr ? life_->raft.commit_index : 0; }
  const std::vector<Entry>& entries() const { return disk_.log; }
  // REQUIRES: leads().
  void propose(const std::string& command);
  // The commands on its disk, with their terms, such as "c1 (2)".
  std::string log() const;
  const std::vector<std::string>& applied() const { return applied_; }

 private:
  // From one start to the next crash. It stays in memory, because the library cannot be ended at
  // once.
  struct Life {
    Server* server = nullptr;
    bool over = false;
    ::raft raft{};
    raft_io io{};
    raft_fsm fsm{};
    raft_io_tick_cb tick = nullptr;
    raft_io_recv_cb receive = nullptr;
    simnet::Time disk_free{};                         // when the calls so far are done
    std::array<raft_index, kServers + 1> compared{};  // with the log of each leader
  };
  struct Message {
    raft_message content{};
    std::vector<Entry> entries;
  };

  static Server& of(raft_io* io) { return *static_cast<Life*>(io->impl)->server; }
  void fill_io();
  void tick_after(Life* life, simnet::Duration period);
  void on_disk(std::function<void()> write, std::int64_t latest_us);
  int send(raft_io_send* request, const raft_message& message, raft_io_send_cb done);
  void check_claim(raft_id leader, raft_append_entries_result& result);
  void receive(const Message& message, raft_id from);
  void later(std::int64_t us, std::function<void()> what);
  void must(int result, const char* call) const;

  Cluster& cluster_;
  const raft_id id_;
  Disk disk_;
  Life* life_ = nullptr;  // null: it is down
  int cuts_ = 0;
  std::array<simnet::Time, kServers + 1> arrives_{};  // the last message to each server
  std::vector<std::string> applied_;
};

}  // namespace subject
