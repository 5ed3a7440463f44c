// The decoders under libFuzzer. An input is a conversation: for each message a byte for its side,
// two for its length, and its bytes.
#include <cstdio>
#include <cstdlib>
#include <fstream>

#include "tests/simnet/calls/samples.h"
#include "tests/simnet/calls/soundness.h"

// Writes the samples into the corpus folder, which is the last argument, if that is one.
extern "C" int LLVMFuzzerInitialize(const int* count, char*** arguments) {
  const std::string folder = (*arguments)[*count - 1];
  for (const calls_test::Sample& sample : calls_test::samples()) {
    std::ofstream file(folder + "/" + sample.name, std::ios::binary);
    for (const calls_test::Turn& turn : sample.conversation) {
      file << static_cast<char>(turn.side) << calls_test::little_endian(turn.bytes.size(), 2)
           << turn.bytes;
    }
  }
  return 0;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  calls::Fields input({reinterpret_cast<const char*>(data), size});
  calls_test::Conversation conversation;
  while (!input.rest().empty()) {
    const auto side = static_cast<calls::Side>(input.little_endian(1) & 1);
    conversation.push_back({side, std::string(input.take(input.little_endian(2)))});
  }
  if (const char* const rule = calls_test::broken_rule(conversation)) {
    std::fprintf(stderr, "This does not hold: %s\n", rule);
    std::abort();
  }
  return 0;
}
