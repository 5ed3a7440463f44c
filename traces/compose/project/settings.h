// The `x-drawproof` at the top of a Compose file. Errors everywhere: faults::InputError.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

// What holds for each service that does not say otherwise.
struct ServiceSettings {
  Words roots = {};          // of the key `root`
  Words machine_roots{"/"};  // for a service with neither a root nor an image
  bool has_usual_caches = true;
  Words caches = {};
  Kinds faults = {};
  std::optional<Retries> retries = {};
};

// The other settings go into the project.
ServiceSettings read_settings(const Value& keys);

// The keys `secrets` and `not_secrets`, into Reading::listed. read_settings() does this too.
void read_secret_names(const Value& keys);

// For the keys that a service has too. `all`: what that word stands for.
Kinds read_faults(const Value& given, const Kinds& all);
Retries read_retries(const Value& given, Retries otherwise);
Words read_roots(const Value& given, Words otherwise);

}  // namespace compose
