// Makes images for tests, as `docker save` writes them and as OCI layouts.
#pragma once

#include <zlib.h>

#include <map>
#include <numeric>
#include <string>
#include <vector>

#include "faults/input.h"
#include "system/crypto/sha256.h"
#include "system/input/format.h"

namespace image_maker {

using faults::Json;

struct Member {
  std::string path;
  std::string content = {};  // or the target of a link
  char kind = 'f';           // 'd': a folder; 'l': a symbolic link; 'h': a hard link
  unsigned permissions = 0755;
  unsigned user = 0;
};
using Layer = std::vector<Member>;

inline std::string gzipped(const std::string& bytes) {
  constexpr int kWithGzipHeader = 16 + MAX_WBITS;
  z_stream stream{};
  deflateInit2(&stream, 1, Z_DEFLATED, kWithGzipHeader, MAX_MEM_LEVEL, Z_DEFAULT_STRATEGY);
  std::vector<Bytef> in(bytes.begin(), bytes.end());
  std::vector<Bytef> out(deflateBound(&stream, in.size()));
  stream.next_in = in.data();
  stream.avail_in = static_cast<uInt>(in.size());
  stream.next_out = out.data();
  stream.avail_out = static_cast<uInt>(out.size());
  deflate(&stream, Z_FINISH);
  out.resize(stream.total_out);
  deflateEnd(&stream);
  return {out.begin(), out.end()};
}

// A header in GNU's format, and its data. A long path or target has a record of its own before it.
inline std::string tar_record(const Member& member, char type, const std::string& target,
                              const std::string& data) {
  constexpr std::size_t kName_bytes = 100;
  constexpr std::size_t kBlock_bytes = 512;
  constexpr std::size_t kChecksumAt = 148;
  std::string before;
  for (const auto& [long_type, name] : {std::pair('L', member.path), {'K', target}}) {
    if (name.size() >= kName_bytes) {
      before += tar_record({.path = "././@LongLink"}, long_type, "", name + '\0');
    }
  }
  const auto field = [](std::string text, std::size_t size) {
    text.resize(size);
    return text;
  };
  const auto octal = [&](std::size_t number, std::size_t size) {
    return field(fmt::format("{:0{}o}", number, size - 1), size);
  };
  std::string header =
      field(field(member.path, kName_bytes) + octal(member.permissions, 8) + octal(member.user, 8) +
                octal(0, 8) + octal(data.size(), 12) + octal(0, 12) + std::string(8, ' ') + type +
                field(target, kName_bytes) + "ustar  ",
            kBlock_bytes);
  const auto add = [](std::size_t sum, unsigned char byte) { return sum + byte; };
  header.replace(kChecksumAt, 7,
                 octal(std::accumulate(header.begin(), header.end(), std::size_t{0}, add), 7));
  return before + header +
         field(data, (data.size() + kBlock_bytes - 1) / kBlock_bytes * kBlock_bytes);
}

inline std::string tar_of(const Layer& members, bool is_compressed = false) {
  const std::map<char, char> types{{'f', '0'}, {'h', '1'}, {'l', '2'}, {'d', '5'}};
  std::string bytes;
  for (const Member& it : members) {
    const bool is_file = it.kind == 'f';
    bytes +=
        tar_record(it, types.at(it.kind), is_file ? "" : it.content, is_file ? it.content : "");
  }
  bytes.append(1024, '\0');
  return is_compressed ? gzipped(bytes) : bytes;
}

inline std::string hex_digest(const std::string& bytes) {
  return crypto::hex_of(crypto::sha256(bytes));
}

struct Recipe {
  std::vector<Layer> layers;
  Json config = Json::object();
  std::string name = "shop:1";
  std::string architecture = "amd64";

  std::string configuration() const {
    Json digests = Json::array();
    for (const Layer& layer : layers) {
      digests.push_back("sha256:" + hex_digest(tar_of(layer)));
    }
    return Json{{"architecture", architecture},
                {"os", "linux"},
                {"config", config},
                {"rootfs", {{"type", "layers"}, {"diff_ids", digests}}}}
        .dump();
  }

  // The members of what `docker save` writes. The manifest comes last.
  Layer saved() const {
    Layer members{{.path = "config.json", .content = configuration()}};
    Json names = Json::array();
    for (const Layer& layer : layers) {
      names.push_back(std::to_string(names.size()) + "/layer.tar");
      members.push_back({.path = names.back(), .content = tar_of(layer)});
    }
    const Json manifest{{"Config", "config.json"}, {"RepoTags", {name}}, {"Layers", names}};
    members.push_back({.path = "manifest.json", .content = Json::array({manifest}).dump()});
    return members;
  }

  // With compressed layers, below an index that also names a platform whose blobs are missing.
  Layer layout() const {
    Layer members{{.path = "oci-layout", .content = R"({"imageLayoutVersion": "1.0.0"})"}};
    const auto blob = [&](const std::string& content) {
      members.push_back({.path = "blobs/sha256/" + hex_digest(content), .content = content});
      return Json{{"digest", "sha256:" + hex_digest(content)}};
    };
    Json manifest{{"config", blob(configuration())}, {"layers", Json::array()}};
    for (const Layer& layer : layers) {
      manifest["layers"].push_back(blob(tar_of(layer, true)));
    }
    Json own = blob(manifest.dump());
    own["platform"] = {{"os", "linux"}, {"architecture", architecture}};
    const Json other{{"digest", "sha256:" + hex_digest("")},
                     {"platform", {{"os", "linux"}, {"architecture", "s390x"}}}};
    Json index = blob(Json{{"manifests", {other, own}}}.dump());
    index["annotations"]["org.opencontainers.image.ref.name"] = name;
    members.push_back(
        {.path = "index.json", .content = Json{{"manifests", Json::array({index})}}.dump()});
    return members;
  }
};

}  // namespace image_maker
