#include "properties/lottery/purchases/messages.h"

#include <algorithm>

#include "properties/lottery/purchases/terms.h"
#include "system/lottery/protocol/entry_codec.h"

namespace purchases {
namespace {

constexpr std::string_view kMovementPrefix = "txn_";

// The type and the texts, which are what a reader needs.
std::string words_of(const lottery::Command& command) {
  const rpc::Json json = lottery::command_to_json(command);
  std::string words;
  for (const auto& [name, value] : json.items()) {
    const bool is_noise = name == "url" || name == "intent" || name == "after" || name == "user";
    if (value.is_string() && !value.get<std::string>().empty() && !is_noise) {
      words += (words.empty() ? "" : " ") + value.get<std::string>();
    }
  }
  return words;
}

}  // namespace

Message message_of(const lottery::Proposals& commands) {
  Message message{"the ledger gets", {packed(commands)}};
  for (const lottery::Command& command : commands) {
    message.words += (&command == commands.data() ? " " : ", ") + words_of(command);
  }
  return message;
}

std::string kind_of(const lottery::Command& command) {
  const rpc::Json json = lottery::command_to_json(command);
  std::string kind = json.at("type");
  if (const auto* fact = std::get_if<lottery::RecordPayment>(&command)) {
    kind += " " + fact->payment.substr(0, fact->payment.find('-'));
  }
  for (const char* name : {"outcome", "state", "kind"}) {
    if (kind.starts_with("record_") && json.contains(name)) {
      kind += " " + json.at(name).get<std::string>();
    }
  }
  return kind;
}

std::string movement_id(std::int64_t number) {
  return number == 0 ? "" : std::string(kMovementPrefix) + std::to_string(number) + "_" + kBuyer;
}

std::int64_t movement_number(const std::string& id) {
  return id.empty() ? 0 : std::stoll(id.substr(kMovementPrefix.size()));
}

const Object* Outside::object(const std::string& id) const {
  const auto found = std::ranges::find(objects, id, &Object::id);
  return found == objects.end() ? nullptr : &*found;
}

void Outside::put(const Object& object) {
  const auto place = std::ranges::lower_bound(objects, object.id, {}, &Object::id);
  if (place != objects.end() && place->id == object.id) {
    *place = object;
  } else {
    objects.insert(place, object);
  }
}

const Kept* Outside::under(const std::string& key) const {
  const auto found = std::ranges::find(kept, key, &Kept::key);
  return found == kept.end() ? nullptr : &*found;
}

void Outside::keep(const Kept& answer) {
  kept.insert(std::ranges::lower_bound(kept, answer.key, {}, &Kept::key), answer);
}

std::int64_t Outside::sum(std::string_view kind) const {
  std::int64_t sum = 0;
  for (const Moved& row : rows) {
    sum += row.kind == kind ? row.amount : 0;
  }
  return sum;
}

}  // namespace purchases
