#include "simnet/guests/kernel/files/inotify.h"

#include <algorithm>
#include <numeric>

#include "simnet/guests/kernel/files/shared_folders.h"

namespace guests::kernel {

int Inotify::add_watch(ino_t file, std::uint32_t mask) {
  require((mask & IN_ALL_EVENTS) != 0, EINVAL);
  require((mask & IN_MASK_CREATE) == 0 || !watched_.contains(file), EEXIST);
  const auto [found, is_new] = watched_.try_emplace(file, Watched{last_number_ + 1, 0});
  last_number_ += is_new ? 1 : 0;
  found->second.mask = mask | ((mask & IN_MASK_ADD) != 0 ? found->second.mask : 0);
  return found->second.number;
}

void Inotify::remove_watch(int number) {
  require(std::erase_if(watched_,
                        [number](const auto& each) { return each.second.number == number; }) == 1,
          EINVAL);
  queue({number, IN_IGNORED, 0, 0}, {});
}

void Inotify::tell(ino_t file, std::uint32_t event, std::uint32_t cookie, std::string_view name) {
  const auto found = watched_.find(file);
  if (found == watched_.end()) {
    return;
  }
  const auto [number, mask] = found->second;
  const bool is_wanted = (event & mask & IN_ALL_EVENTS) != 0;
  if (is_wanted) {
    queue({number, event, cookie, 0}, name);
  }
  if (event == IN_DELETE_SELF || (is_wanted && (mask & IN_ONESHOT) != 0)) {
    remove_watch(number);
  }
}

// An event that equals the last one joins it.
void Inotify::queue(inotify_event event, std::string_view name) {
  constexpr std::size_t kMostEvents = 16'384;  // max_queued_events
  if (queue_.size() >= kMostEvents) {
    event = {-1, IN_Q_OVERFLOW, 0, 0};
    name = {};
  }
  event.len = static_cast<std::uint32_t>(
      name.empty() ? 0 : (name.size() / sizeof event + 1) * sizeof event);
  std::string bytes = std::string(bytes_of(event)).append(name);
  bytes.resize(sizeof event + event.len);
  if (queue_.empty() || queue_.back() != bytes) {
    queue_.push_back(std::move(bytes));
    announce(POLLIN);
  }
}

long Inotify::read(Transfer& into) {
  std::size_t done = 0;
  for (; !queue_.empty() && queue_.front().size() <= into.bytes.size() - done; queue_.pop_front()) {
    done += queue_.front().copy(&into.bytes[done], std::string::npos);
  }
  return done > 0 ? static_cast<long>(done) : queue_.empty() ? -EAGAIN : -EINVAL;
}

std::size_t Inotify::available() {
  return std::transform_reduce(queue_.begin(), queue_.end(), std::size_t{0}, std::plus(),
                               std::mem_fn(&std::string::size));
}

std::shared_ptr<Inotify> Inotifies::add() {
  auto made = std::make_shared<Inotify>();
  std::erase_if(all_, [](const auto& each) { return each.expired(); });
  all_.push_back(made);
  return made;
}

std::optional<struct stat> Inotifies::find(const std::string& path) const {
  try {
    return all_.empty() || path.empty() ? std::nullopt : find_(path);
  } catch (const Failure&) {  // the power is cut
    return std::nullopt;
  }
}

void Inotifies::tell_all(const std::optional<struct stat>& file, std::uint32_t event,
                         std::uint32_t cookie, std::string_view name) const {
  for (const std::weak_ptr<Inotify>& each : all_) {
    if (const auto inotify = each.lock(); inotify && file) {
      inotify->tell(file->st_ino, event, cookie, name);
    }
  }
}

void Inotifies::tell_folder(const std::string& path, const struct stat& file, std::uint32_t event,
                            std::uint32_t cookie) const {
  const std::size_t slash = path.rfind('/');
  tell_all(find(path.substr(0, std::max<std::size_t>(slash, 1))),
           event | (S_ISDIR(file.st_mode) ? IN_ISDIR : 0), cookie,
           std::string_view(path).substr(slash + 1));
}

void Inotifies::tell_here(const std::string& path, std::uint32_t event) const {
  if (const std::optional<struct stat> file = find(path)) {
    tell_folder(path, *file, event);
    if (event != IN_CREATE) {
      tell_all(file, event | (S_ISDIR(file->st_mode) ? IN_ISDIR : 0));
    }
  }
}

void Inotifies::tell_unlinked(const struct stat& file) const {
  if (!S_ISDIR(file.st_mode)) {
    tell_all(file, IN_ATTRIB);
  }
  if (file.st_nlink <= 1) {
    tell_all(file, IN_DELETE_SELF);
  }
}

void Inotifies::tell_removed_here(const std::string& path, const struct stat& file) const {
  tell_unlinked(file);
  tell_folder(path, file, IN_DELETE);
}

void Inotifies::tell_renamed_here(const std::string& from, const std::string& to,
                                  const std::optional<struct stat>& replaced) {
  if (const std::optional<struct stat> file = find(to)) {
    tell_folder(from, *file, IN_MOVED_FROM, ++last_cookie_);
    tell_folder(to, *file, IN_MOVED_TO, last_cookie_);
    if (replaced) {
      tell_unlinked(*replaced);
    }
    tell_all(file, IN_MOVE_SELF);
  }
}

void Inotifies::tell(const std::string& path, std::uint32_t event) const {
  tell_here(path, event);
  if (shared != nullptr) {
    shared->for_others([&](Inotifies& other, const SharedView::Translate& there) {
      other.tell_here(there(path), event);
    });
  }
}

void Inotifies::tell_removed(const std::string& path, const struct stat& file) const {
  tell_removed_here(path, file);
  if (shared != nullptr) {
    shared->for_others([&](Inotifies& other, const SharedView::Translate& there) {
      if (!there(path).empty()) {
        other.tell_removed_here(there(path), file);
      }
    });
  }
}

void Inotifies::tell_renamed(const std::string& from, const std::string& to,
                             const std::optional<struct stat>& replaced) {
  tell_renamed_here(from, to, replaced);
  if (shared != nullptr) {
    shared->for_others([&](Inotifies& other, const SharedView::Translate& there) {
      other.tell_renamed_here(there(from), there(to), replaced);
    });
  }
}

}  // namespace guests::kernel
