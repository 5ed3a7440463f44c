// The parameters of a request, which come as a form, and the errors of the API.
#pragma once

#include <cstdint>
#include <set>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "system/rpc/event.h"
#include "system/rpc/forms.h"

namespace bank {

using rpc::Json;

struct Answer {
  int status = 200;
  Json body;
};

// `code` and `parameter` are left out when they are empty.
Answer error_answer(int status, std::string_view type, std::string_view code,
                    const std::string& message, std::string_view parameter = {});

// A request that is refused before anything is done. Its answer is not kept under its key.
class Invalid : public std::runtime_error {
 public:
  Invalid(std::string_view code, std::string_view parameter, const std::string& message,
          int status = 400)
      : std::runtime_error(message),
        answer(error_answer(status, "invalid_request_error", code, message, parameter)) {}

  Answer answer;
};

// "prefix[name]" for each of `names`, which may have brackets of their own: for allow().
std::string below(std::string_view prefix, std::string_view names);

// Of a postal address, and of where goods go.
inline constexpr std::string_view kAddress = "city country line1 line2 postal_code state";
inline const std::string kShipping =
    "name phone carrier tracking_number " + below("address", kAddress);

// Errors everywhere: Invalid.
class Parameters {
 public:
  explicit Parameters(std::string_view form);

  // `names`: with spaces between them, such as "amount items[][price] metadata[*]". [] stands for
  // any index, and [*] for all that lies below. `expand` is always allowed.
  void allow(std::string_view names) const;
  // From now on allow() passes other names too, if they are harmless (unknown_parameters.h).
  void tolerate_unknown() { tolerates_unknown_ = true; }
  const std::set<std::string>& tolerated() const { return tolerated_; }
  bool has(std::string_view name) const { return fields_.contains(name); }
  std::string text(std::string_view name) const { return rpc::field(fields_, name); }
  std::string required(std::string_view name) const;
  Json text_or_null(std::string_view name) const;
  std::int64_t integer(std::string_view name) const;  // it is required
  std::string currency(std::string_view name) const;
  bool is_true(std::string_view name) const;  // false when it is missing
  // One of `words`, which have spaces between them; empty when it is missing.
  std::string choice(std::string_view name, std::string_view words) const;
  // The text, or the object or list of texts below the name. Null when it is missing or empty.
  Json tree(const std::string& name) const;
  // Sets the members `names` to the tree() of each `prefix[name]`, or `name`, that is given. The
  // member `metadata` is merged, where an empty value removes a key.
  void copy_into(Json& object, std::string_view names, const std::string& prefix = {}) const;
  // Null when it is missing. Only http and https, so that it can stand in a link.
  Json url(std::string_view name) const;
  // The members name[...].
  Json metadata(const std::string& name) const;
  const std::vector<std::string>& expansions() const { return expansions_; }
  // Equal for requests that differ only in the order of their parameters.
  std::string canonical(bool with_expansions = true) const;

 private:
  bool has_any(const std::string& name) const;  // it, or something below it

  rpc::Fields fields_;
  std::vector<std::string> expansions_;
  bool tolerates_unknown_ = false;
  mutable std::set<std::string> tolerated_;
};

}  // namespace bank
