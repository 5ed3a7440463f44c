// Memory that a guest passes to the system, as Asio's buffers.
#pragma once

#include <sys/uio.h>

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <span>
#include <vector>

namespace guests {

// Without the first `done` bytes.
template <class Buffer>
std::vector<Buffer> buffers(std::span<const iovec> memory, std::size_t done) {
  std::vector<Buffer> result;
  for (const iovec& part : memory) {
    const std::size_t skipped = std::min(done, part.iov_len);
    result.emplace_back(static_cast<char*>(part.iov_base) + skipped, part.iov_len - skipped);
    done -= skipped;
  }
  return result;
}

inline auto mutable_buffers(std::span<const iovec> memory, std::size_t done = 0) {
  return buffers<boost::asio::mutable_buffer>(memory, done);
}
inline auto const_buffers(std::span<const iovec> memory, std::size_t done = 0) {
  return buffers<boost::asio::const_buffer>(memory, done);
}

}  // namespace guests
