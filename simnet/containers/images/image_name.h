// Names of images: [HOST/]REPOSITORY[:TAG][@DIGEST].
#pragma once

#include <string>

namespace images {

// Whether it has only the characters of such a name, and so cannot be taken for an option.
bool is_valid_name(const std::string& name);

// As engines compare them: without a tag, a name has the tag "latest"; "library/" before a
// repository means nothing; and a name without a host matches one with any host. If `wanted` has a
// digest, that alone decides.
bool is_same_image(const std::string& wanted, const std::string& listed);

// A name for its archive, such as "postgres-16.tar".
std::string file_name_for(const std::string& name);

}  // namespace images
