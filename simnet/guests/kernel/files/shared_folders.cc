#include "simnet/guests/kernel/files/shared_folders.h"

#include <ranges>
#include <set>

#include "simnet/guests/disk_names.h"

namespace guests::kernel {

SharedView::SharedView(SharedFolders& folders, std::map<std::string, std::string> sources,
                       simnet::Disk& disk, Inotifies& inotifies, OnChange on_change)
    : folders_(folders),
      sources_(std::move(sources)),
      disk_(disk),
      inotifies_(inotifies),
      on_change_(std::move(on_change)) {
  for (const auto& [path, source] : sources_) {
    for (const std::string& name : differing_names(path)) {
      disk_.adopt(name, folders_.disk, common_name(name));
    }
  }
  folders_.views.push_back(this);
}

SharedView::~SharedView() { std::erase(folders_.views, this); }

// Of the mounts above a name, the innermost comes last in the map.
std::string SharedView::common_name(const std::string& name) const {
  for (const auto& [path, source] : std::views::reverse(sources_)) {
    if (is_within(name, path)) {
      return source.empty() ? "" : source + name.substr(path.size());
    }
  }
  return {};
}

std::vector<std::string> SharedView::own_names(const std::string& common) const {
  std::vector<std::string> names;
  for (const auto& [path, source] : sources_) {
    if (!source.empty() && is_within(common, source)) {
      if (std::string name = path + common.substr(source.size()); common_name(name) == common) {
        names.push_back(std::move(name));
      }
    }
  }
  return names;
}

std::vector<std::string> SharedView::differing_names(const std::string& path) const {
  const std::string beginning = common_name(path);
  if (beginning.empty()) {
    return {};
  }
  const std::vector<std::string> own = disk_.files_from(path);
  std::set<std::string> names(own.begin(), own.end());
  for (const std::string& common : folders_.disk.files_from(beginning)) {
    names.insert(path + common.substr(beginning.size()));
  }
  std::erase_if(names, [this](const std::string& name) {
    const std::string common = common_name(name);
    return common.empty() || disk_.image(name) == folders_.disk.image(common);
  });
  return {names.begin(), names.end()};
}

void SharedView::publish(const std::string& path) {
  for (const std::string& changed : differing_names(path)) {
    const std::string common = common_name(changed);
    disk_.make_names_durable();
    folders_.disk.adopt(common, disk_, changed);
    for (SharedView* const view : folders_.views) {
      for (const std::string& name : view->own_names(common)) {
        if (view != this || name != changed) {
          view->disk_.adopt(name, folders_.disk, common);
          view->on_change_(name, Change::name);
        }
      }
    }
  }
}

void SharedView::tell_of_write(const std::string& path) const {
  for (const SharedView* const view : folders_.views) {
    for (const std::string& name : view->own_names(common_name(path))) {
      view->on_change_(name, Change::content);
    }
  }
}

void SharedView::for_others(const std::function<void(Inotifies&, const Translate&)>& visit) const {
  for (SharedView* const view : folders_.views) {
    if (view != this && view->inotifies_.has_any()) {
      visit(view->inotifies_, [&](const std::string& path) {
        const std::vector<std::string> names = view->own_names(common_name(path));
        return names.empty() ? std::string() : names.front();
      });
    }
  }
}

}  // namespace guests::kernel
