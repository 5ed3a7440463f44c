#include "traces/story/losses.h"

#include <span>

#include "system/text/text.h"

namespace story {
namespace {

using Bytes = std::span<const std::byte>;

// Bytes that the process had written, that were not on the medium, and that are gone.
std::size_t lost_bytes(Bytes live, Bytes durable, Bytes after, bool is_name_at_risk) {
  std::size_t lost = 0;
  for (std::size_t i = 0; i < live.size(); ++i) {
    const bool was_safe = !is_name_at_risk && i < durable.size() && durable[i] == live[i];
    lost += !was_safe && (i >= after.size() || after[i] != live[i]) ? 1 : 0;
  }
  return lost;
}

}  // namespace

void Losses::note_change(When when, HostIndex host, std::string_view file) {
  changes_[host].insert_or_assign(std::string(file), when);
}

void Losses::before_power_loss(const simnet::Disk& disk) {
  before_.clear();
  for (const std::string& file : disk.files()) {
    Content& content = before_[file];
    const simnet::AtRisk risk = disk.at_risk(file);
    if (risk.content || risk.truncation || risk.name) {
      const simnet::FileImage& image = *disk.image(file);
      content = {{image.live().begin(), image.live().end()},
                 {image.durable().begin(), image.durable().end()},
                 risk.name};
    }
  }
}

void Losses::after_power_loss(When when, HostIndex host, const simnet::Disk& disk,
                              std::vector<Span>& spans) {
  for (const auto& [file, changed] : changes_[host]) {
    const auto add = [&, &changed = changed](const std::string& change, const std::string& loss) {
      spans.push_back(
          {changed.at_us, when.at_us, "disk", "unsynced", {host}, change, changed.place});
      spans.push_back({when.at_us, when.at_us, "disk", "lost", {host}, loss, when.place});
    };
    const auto before = before_.find(file);
    const simnet::FileImage* const after = disk.image(file);
    if (before == before_.end()) {
      if (after != nullptr) {
        add("removes " + file + ", and no sync of its folder follows",
            "LOSES POWER, and " + file + " is back");
      }
    } else if (after == nullptr) {
      add("makes " + file + ", and no sync of its name follows",
          "LOSES POWER, and " + file + " is gone");
    } else if (const Content& was = before->second;
               const std::size_t lost =
                   lost_bytes(was.live, was.durable, after->live(), was.is_name_at_risk)) {
      add(fmt::format("writes {}, and no sync of {} follows", file,
                      was.live == was.durable ? "its name" : "it"),
          fmt::format("LOSES POWER, and {} unsynced byte{} of {} with it", lost,
                      lost == 1 ? "" : "s", file));
    } else if (was.live.size() < was.durable.size() && after->size() > was.live.size()) {
      add("cuts " + file + ", and no sync of it follows",
          "LOSES POWER, and the end of " + file + " is back");
    }
  }
}

}  // namespace story
