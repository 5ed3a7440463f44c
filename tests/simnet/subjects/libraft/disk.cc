#include "tests/simnet/subjects/libraft/disk.h"

#include <algorithm>

namespace subject {

std::vector<Entry> entries_from(const raft_entry* entries, std::size_t count) {
  std::vector<Entry> result;
  for (std::size_t i = 0; i < count; ++i) {
    const char* data = static_cast<const char*>(entries[i].buf.base);
    result.push_back({entries[i].term, entries[i].type, std::string(data, entries[i].buf.len)});
  }
  return result;
}

// All data lies in one block, the batch.
raft_entry* entries_for_raft(const std::vector<Entry>& entries) {
  if (entries.empty()) {
    return nullptr;
  }
  std::string all;
  for (const Entry& entry : entries) {
    all += entry.data;
  }
  char* batch = static_cast<char*>(raft_malloc(all.size() + 1));
  std::copy_n(all.data(), all.size(), batch);
  auto* result = static_cast<raft_entry*>(raft_malloc(entries.size() * sizeof(raft_entry)));
  std::size_t at = 0;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    result[i] = {entries[i].term, entries[i].type, {batch + at, entries[i].data.size()}, batch};
    at += entries[i].data.size();
  }
  return result;
}

}  // namespace subject
