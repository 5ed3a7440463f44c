// The secrets of a lottery, made up when it begins, and the file that keeps them.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <functional>
#include <string>

#include "system/input/input.h"

namespace serve {

// What the user can put right. The text says what is wrong, with the name of the file.
class StartError : public input::InputError {
 public:
  using InputError::InputError;
};

// Whoever knows them can sign in as anybody and foretell the numbers.
struct Secrets {
  static constexpr std::size_t kFirstMembers = 7;
  std::int64_t format = 1;
  std::string servers;          // signs watermarks and places in line
  std::string site;             // signs cookies
  std::string seeds;            // of the operator: the seeds of the draws follow from it
  std::string beacon;           // of the beacon that comes with the program
  std::int64_t last_round = 0;  // of that beacon's first chain
  std::int64_t draw_every_s = 0;
  std::string restored = {};  // tells a lottery that was restored from the one that was backed up
  // Only in format 2, which has what one role needs, and leaves the others empty.
  std::string role = {};
  std::string origin = {};  // origin_of() the whole secrets
};
BOOST_DESCRIBE_STRUCT(Secrets, (),
                      (format, servers, site, seeds, beacon, last_round, draw_every_s, restored,
                       role, origin))

inline constexpr const char* kSecretsFile = "secrets.json";

// Made up for a lottery that begins now. `draw_every_s`: seconds between two draws.
Secrets new_secrets(std::int64_t draw_every_s);
// Tells the folders of one lottery from those of others.
std::string origin_of(const Secrets& secrets);
// What a server of this role needs of the whole secrets. A provider of machines has those of an app
// server, because it starts the spare ones.
Secrets secrets_for(const Secrets& whole, const std::string& role);
// Makes the names in a folder durable. False when that is impossible.
bool sync_folder(const std::string& path);
// The whole text of a file. Errors: StartError.
std::string read_file(const std::string& file);
// Errors: StartError.
Secrets read_secrets(const std::string& file);
// Writes a file that only its owner can read, whole or not at all. Errors: StartError.
void write_secrets(const std::string& folder, const Secrets& secrets);

// 64 hexadecimal digits that nobody can guess.
std::string new_secret();

// Durably, and never in part. `text_of` gets the path of the new file while that is still empty.
// Errors: StartError.
using TextOfFile = std::function<std::string(const std::string& path)>;
void replace_file(const std::string& folder, const std::string& name, const TextOfFile& text_of);

}  // namespace serve
