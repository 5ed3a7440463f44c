// What a server of the cluster has on its disk.
#pragma once

#include <string>
#include <vector>

extern "C" {
#include <raft.h>
}

namespace subject {

struct Entry {
  raft_term term = 0;
  unsigned short type = RAFT_COMMAND;
  std::string data;
};

struct Disk {
  raft_term term = 0;
  raft_id vote = 0;
  std::vector<Entry> log;  // index 1 first
};

// Copies between the library's entries and ours. The library frees the memory of the second.
std::vector<Entry> entries_from(const raft_entry* entries, std::size_t count);
raft_entry* entries_for_raft(const std::vector<Entry>& entries);

}  // namespace subject
