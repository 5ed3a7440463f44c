// inotify(7). It tells of all events but IN_ACCESS.
#pragma once

#include <sys/inotify.h>

#include <deque>
#include <map>
#include <optional>

#include "simnet/guests/kernel/files/open_file.h"

namespace guests::kernel {

class Inotify final : public OpenFile {
 public:
  Inotify() { flags = O_RDONLY; }

  int add_watch(ino_t file, std::uint32_t mask);
  void remove_watch(int number);
  // `name`: of a file in the folder `file`; empty: the event concerns `file` itself.
  void tell(ino_t file, std::uint32_t event, std::uint32_t cookie, std::string_view name);

  Events ready() override { return queue_.empty() ? 0 : POLLIN; }
  long read(Transfer& into) override;
  std::size_t available() override;

 private:
  struct Watched {
    int number;
    std::uint32_t mask;
  };
  void queue(inotify_event event, std::string_view name);

  std::map<ino_t, Watched> watched_;
  int last_number_ = 0;
  std::deque<std::string> queue_;
};

class SharedView;

// All of one host.
class Inotifies {
 public:
  using Find = std::function<std::optional<struct stat>(const std::string& path)>;

  explicit Inotifies(Find find) : find_(std::move(find)) {}
  std::shared_ptr<Inotify> add();
  void clear() { all_.clear(); }
  bool has_any() const { return !all_.empty(); }
  // They never fail, and also tell the hosts that share the folder.
  void tell(const std::string& path, std::uint32_t event) const;
  void tell_removed(const std::string& path, const struct stat& file) const;
  void tell_renamed(const std::string& from, const std::string& to,
                    const std::optional<struct stat>& replaced);

  const SharedView* shared = nullptr;  // may be null

 private:
  void tell_here(const std::string& path, std::uint32_t event) const;
  void tell_removed_here(const std::string& path, const struct stat& file) const;
  void tell_renamed_here(const std::string& from, const std::string& to,
                         const std::optional<struct stat>& replaced);
  std::optional<struct stat> find(const std::string& path) const;
  void tell_all(const std::optional<struct stat>& file, std::uint32_t event,
                std::uint32_t cookie = 0, std::string_view name = {}) const;
  void tell_folder(const std::string& path, const struct stat& file, std::uint32_t event,
                   std::uint32_t cookie = 0) const;
  void tell_unlinked(const struct stat& file) const;

  const Find find_;
  std::vector<std::weak_ptr<Inotify>> all_;
  std::uint32_t last_cookie_ = 0;
};

}  // namespace guests::kernel
