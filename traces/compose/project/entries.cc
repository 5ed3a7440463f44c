#include "traces/compose/project/entries.h"

#include <algorithm>

namespace compose {
namespace {

VolumeEntry long_volume_entry(const Value& item) {
  item.allow({"type", "source", "target", "read_only", "bind", "volume"}, {"tmpfs", "consistency"});
  const Value type = item["type"];
  return {
      .type = static_cast<VolumeEntry::Type>(type ? type.choice({"volume", "bind", "tmpfs"}) : 0),
      .source = item["source"].text_or(""),
      .target = item["target"].text_or(""),
      .subpath = item["volume"]["subpath"].text_or(""),
      .is_read_only = item["read_only"].is_true(),
      .may_be_missing = item["bind"]["create_host_path"].is_true(),
      .copies_image = !item["volume"]["nocopy"].is_true()};
}

// [SOURCE:]TARGET[:OPTIONS]
VolumeEntry short_volume_entry(const Value& item) {
  Words parts = split_at(':', item.text());
  parts.insert(parts.begin(), parts.size() < 2 ? 2 - parts.size() : 0, "");
  const Words options = split_at(',', parts.size() > 2 ? parts[2] : "");
  const bool is_bind = parts[0].find_first_of("./~") == 0;
  return {.type = is_bind ? VolumeEntry::Type::bind : VolumeEntry::Type::volume,
          .source = parts[0],
          .target = parts[1],
          .subpath = {},
          .is_read_only = std::ranges::count(options, "ro") != 0,
          .may_be_missing = is_bind,
          .copies_image = std::ranges::count(options, "nocopy") == 0};
}

}  // namespace

VolumeEntry volume_entry(const Value& item) {
  VolumeEntry entry = item.is_map() ? long_volume_entry(item) : short_volume_entry(item);
  entry.target = item.guest_path(entry.target);
  if (entry.target == "/") {
    item.fail("expected another target than /; x-drawproof has `root` for that");
  }
  return entry;
}

GrantEntry grant_entry(const Value& item) {
  if (item.is_map()) {
    item.allow({"source", "target"}, {"uid", "gid", "mode"});
    if (!item["source"]) {
      item.fail("expected a source");
    }
  }
  const std::string source = (item.is_map() ? item["source"] : item).text();
  const std::string target = item["target"].text_or(source);
  const std::string folder = item.key == "secrets" ? "/run/secrets/" : "/";
  return {.source = source,
          .target = item.guest_path(target.starts_with('/') ? target : folder + target)};
}

}  // namespace compose
