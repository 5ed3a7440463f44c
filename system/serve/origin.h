// Whether the folder of a server is the one that it used last. A copy looks sound, but may lack
// what the server has promised since.
//
// Each start writes a new file `origin` into the folder, which names the lottery, the server, and
// the file's own inode and time of birth. No copy of the file has those.
//
// Limits: a snapshot of a whole file system is not seen to be a copy. Neither is a copy that was
// made while the server ran and is written over its files before the next start. Errors everywhere:
// StartError.
#pragma once

#include <optional>
#include <string>

#include "system/serve/secrets.h"

namespace serve {

// `data`: the folder that holds that of the server. False also when the folder is new, or when the
// release 9597489 has used it last. Errors: also when another lottery has used it, or this one on
// the other side of a restore.
bool is_copy(const std::string& data, const std::string& server, const Secrets& secrets);
// Errors: another lottery has used the folder of this server.
void require_same_lottery(const std::string& folder, const Secrets& secrets);
// From now on the folder is the server's own.
void adopt(const std::string& data, const std::string& server, const Secrets& secrets);

// For the folders of a lottery's only ledger and its bank. Errors: one of them lacks what the other
// knows of it. An older ledger would use the ids of purchases again, and the bank would take them
// for paid.
void require_same_age(const std::string& ledger, const std::string& bank);

// Secrets::restored of the lottery that has used this folder of a server last. Null: that was
// another lottery, or the folder does not say.
std::optional<std::string> restore_of(const std::string& folder, const Secrets& secrets);

}  // namespace serve
