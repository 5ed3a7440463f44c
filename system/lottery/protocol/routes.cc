#include "system/lottery/protocol/routes.h"

#include <boost/mp11.hpp>

#include "system/lottery/protocol/protocol.h"

namespace lottery {
namespace {

static_assert(Hold::kPath == kHoldsPath);

// What `path` has in the place of {purchase}. Null: it does not match the pattern.
std::optional<std::string_view> match_route(std::string_view pattern, std::string_view path) {
  const std::size_t slot = pattern.find(kPurchaseSlot);
  if (slot == std::string_view::npos) {
    return path == pattern ? std::optional(std::string_view()) : std::nullopt;
  }
  if (!path.starts_with(pattern.substr(0, slot))) {
    return std::nullopt;
  }
  path.remove_prefix(slot);
  const std::string_view purchase = path.substr(0, path.find_first_of("/?"));
  return path.substr(purchase.size()) == pattern.substr(slot + kPurchaseSlot.size())
             ? std::optional(purchase)
             : std::nullopt;
}

// Calls `visit` with a boost::mp11::mp_identity of each type of command.
template <class Visit>
void for_each_command_type(const Visit& visit) {
  using boost::mp11::mp_identity;
  boost::mp11::mp_for_each<boost::mp11::mp_transform<mp_identity, CommandVariant>>(visit);
}

template <UserCommand Kind>
Kind command_in_body(std::string_view body) {
  if constexpr (rpc::kIsEmpty<RequestBody<Kind>>) {
    return {};
  } else {
    return rpc::decode<RequestBody<Kind>>(body);
  }
}

}  // namespace

std::string path_for(std::string path, std::string_view purchase) {
  if (names_a_purchase(path)) {
    path.replace(path.find(kPurchaseSlot), kPurchaseSlot.size(), purchase);
  }
  return path;
}

std::string_view command_type_at(std::string_view path) {
  std::string_view type;
  for_each_command_type([&]<class Kind>(boost::mp11::mp_identity<Kind>) {
    if constexpr (UserCommand<Kind>) {
      type = match_route(Kind::kPath, path) ? Kind::kType : type;
    }
  });
  return type;
}

std::optional<Command> user_command_at(std::string_view path, std::string_view body,
                                       std::string_view user, std::string_view key) {
  std::optional<Command> found;
  for_each_command_type([&]<class Kind>(boost::mp11::mp_identity<Kind>) {
    if constexpr (UserCommand<Kind>) {
      if (const std::optional<std::string_view> purchase = match_route(Kind::kPath, path)) {
        Kind command = command_in_body<Kind>(body);
        command.user = user;
        command.key = key;
        if constexpr (names_a_purchase(Kind::kPath)) {
          command.purchase = *purchase;
        }
        found.emplace(std::move(command));
      }
    }
  });
  return found;
}

std::optional<Command> staff_command_at(std::string_view path, std::string_view body) {
  std::optional<Command> found;
  for_each_command_type([&]<class Kind>(boost::mp11::mp_identity<Kind>) {
    if constexpr (StaffCommand<Kind>) {
      if (path == Kind::kDeskPath) {
        found.emplace(rpc::decode<Kind>(body));
      }
    }
  });
  return found;
}

}  // namespace lottery
