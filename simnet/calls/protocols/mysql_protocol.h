// The constants of MySQL's and MariaDB's "Client/Server Protocol".
#pragma once

#include <cstdint>

namespace calls::mysql {

enum Capability : std::uint64_t {
  kIsMySql = 1,  // without it, MariaDB's capabilities follow
  kWithDatabase = 1U << 3,
  kCompression = 1U << 5,
  kTls = 1U << 11,
  kMultiStatements = 1U << 16,
  kNoEofPackets = 1U << 24,
  kOptionalMetadata = 1U << 25,
  kZstd = 1U << 26,
  kQueryAttributes = 1U << 27,
  kCachedMetadata = 1ULL << 36,
};

enum ServerStatus : std::uint16_t {
  kInTransaction = 1,
  kAutocommit = 2,
  kMoreResults = 8,
  kCursorExists = 0x40,
};

enum Command : std::uint8_t {
  kQuit = 0x01,
  kUseDatabase = 0x02,
  kQuery = 0x03,
  kPing = 0x0E,
  kChangeUser = 0x11,
  kPrepare = 0x16,
  kExecute = 0x17,
  kLongData = 0x18,
  kClose = 0x19,
  kResetStatement = 0x1A,
  kSetOption = 0x1B,
  kResetConnection = 0x1F,
  kExecuteInBulk = 0xFA,
};

inline constexpr char kOk = '\0', kLocalFile = '\xFB', kEof = '\xFE', kError = '\xFF';
inline constexpr std::uint64_t kFullPacket_bytes = 0xFF'FFFF;  // the next packet continues it
inline constexpr std::uint64_t kProgressReport = 0xFFFF;       // an error with this code is none

}  // namespace calls::mysql
