// The folder in which a process keeps everything: a folder for each of its servers, and the secrets
// of a lottery that runs in this process alone.
#pragma once

#include <string>
#include <vector>

#include "system/serve/secrets.h"

namespace serve {

class DataFolder {
 public:
  // Makes the folder if there is none, and keeps other processes out of it until destruction.
  // Errors: StartError when another process uses it, when it holds something else, or when it
  // cannot be written.
  // With Use::read it must be there, and its mark stays as it is. That also works where nothing
  // can be written, and keeps out only those who write.
  enum class Use { serve, read };
  explicit DataFolder(std::string path, Use use = Use::serve);
  ~DataFolder();
  DataFolder(const DataFolder&) = delete;
  DataFolder& operator=(const DataFolder&) = delete;

  // Those at `path` or below it, as in the folder of a cluster.
  static std::vector<std::string> find_all(const std::string& path);
  // Makes a folder that has everything else a data folder.
  static void mark(const std::string& path);

  const std::string& path() const { return path_; }
  int format() const { return format_; }
  // The names of the folders in it, sorted.
  std::vector<std::string> servers() const;

  // The secrets in the folder; `initial` when there are none yet, which are then stored.
  Secrets secrets(const Secrets& initial) const;
  // Makes the folder of a server, if there is none, and returns its path.
  std::string folder_of(const std::string& server) const;
  // Errors: StartError when other servers have stored something, but the only ledger has no log: it
  // would begin anew and know of no purchase.
  void require_log(const std::string& ledger) const;

 private:
  // 0: it has none yet. Errors: StartError when another version has written the folder.
  int read_format() const;
  void write_format();

  const std::string path_;
  int lock_ = -1;
  int format_ = 0;
};

// Durable when the call returns, if the folder around it may be read. Errors: StartError.
void make_private_folder(const std::string& path);

}  // namespace serve
