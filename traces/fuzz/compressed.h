// How a campaign's database stores what a run has seen: the length of a JSON object in decimal, a
// space, and a stream of zlib. Releases up to 0.5.0 have stored the object itself.
#pragma once

#include <string>

namespace fuzz {

// The empty text stays empty.
std::string compressed(const std::string& text);
// Empty if the bytes are damaged; the run is then made again.
std::string uncompressed(const std::string& bytes);

}  // namespace fuzz
