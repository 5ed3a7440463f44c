// Asks Docker or Podman for an image that it already has. Nothing is pulled or built.
#pragma once

#include <optional>
#include <string>

namespace images {

// `engine`: a program. Null: it is not installed, does not answer within 20 s, or lacks the image.
// REQUIRES, also below: is_valid_name(name).
std::optional<std::string> id_in_engine(const std::string& engine, const std::string& name);

// Errors: input::InputError, with what the engine has printed.
void save_from_engine(const std::string& engine, const std::string& name, const std::string& file);

}  // namespace images
