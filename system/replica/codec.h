// Raft's messages and entries as bytes, and the frames that carry them between members.
//
// A frame is a version, a kind, XXH3-64 of kind and body, and the body. The checksum is there
// because TCP's misses some damage (Stone and Partridge, SIGCOMM 2000), and a vote or an entry
// that arrives as another one breaks what Raft promises.
//
// Whatever bytes arrive, decoding either succeeds or throws rpc::CodecError.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/raft/message.h"
#include "system/rpc/bytes.h"
#include "system/rpc/codec.h"

namespace replica {

using rpc::Reader;
using rpc::Writer;

inline constexpr std::uint8_t kWireVersion = 1;

// Limit of one entry, so that a message that holds it fits into a frame.
inline constexpr std::size_t kPayloadLimit_bytes = 1 << 20;

enum class FrameKind : std::uint8_t {
  messages,           // any number of them; a frame without any keeps the connection open
  snapshot_begin,     // the message, the size of the state and its XXH3-64
  snapshot_chunk,     // offset and bytes
  snapshot_answer,    // whether the snapshot arrived whole
  founding_question,  // without a body
  founding_answer,    // a Founding (founders.h)
  snapshot_here,      // answers snapshot_begin: how many bytes of the state are here already
};

struct Frame {
  FrameKind kind = FrameKind::messages;
  std::string_view body;  // points into the decoded bytes
};

std::string encode_frame(FrameKind kind, std::string_view body);
Frame decode_frame(std::string_view bytes);

std::string encode_messages(const std::vector<raft::Message>& messages);
std::vector<raft::Message> decode_messages(std::string_view body);
// The approximate size of the message in a frame, in bytes.
std::size_t size_of(const raft::Message& message);

void write(Writer& writer, const raft::Entry& entry);
raft::Entry read_entry(Reader& reader);
void write(Writer& writer, const raft::SnapshotMark& mark);
raft::SnapshotMark read_mark(Reader& reader);

struct SnapshotBegin {
  raft::Message message;
  std::uint64_t total_bytes = 0;
  std::uint64_t hash = 0;
};
std::string encode(const SnapshotBegin& begin);
SnapshotBegin decode_snapshot_begin(std::string_view body);

struct SnapshotChunk {
  std::uint64_t offset = 0;
  std::string_view bytes;
};
std::string encode(const SnapshotChunk& chunk);
SnapshotChunk decode_snapshot_chunk(std::string_view body);

std::uint64_t hash_of(std::string_view bytes);

}  // namespace replica
