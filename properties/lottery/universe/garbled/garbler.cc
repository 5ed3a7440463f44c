#include "properties/lottery/universe/garbled/garbler.h"

#include <algorithm>
#include <array>
#include <functional>

#include "properties/lottery/game_json.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

// The members of a command, also of the structs and lists within it.
struct CommandMembers {
  explicit CommandMembers(lottery::Command& command) {
    std::visit([this](auto& each) { add("", each); }, command);
  }

  void add(const char* name, std::string& text) { texts.emplace_back(name, &text); }
  void add(const char* name, std::int64_t& number) { numbers.emplace_back(name, &number); }
  template <class Element>
  void add(const char* name, std::vector<Element>& list) {
    resizers.emplace_back(
        [&list](std::size_t size) { list.resize(size, list.empty() ? Element() : list.back()); });
    if (!list.empty()) {
      add(name, list.back());
    }
  }
  template <class Described>
  void add(const char* /*name*/, Described& value) {
    using Members = boost::describe::describe_members<Described, boost::describe::mod_public>;
    boost::mp11::mp_for_each<Members>(
        [&](auto member) { this->add(member.name, value.*member.pointer); });
  }

  std::vector<std::pair<std::string, std::string*>> texts;
  std::vector<std::pair<std::string, std::int64_t*>> numbers;
  std::vector<std::function<void(std::size_t)>> resizers;
};

template <class Value>
void add_once(std::vector<Value>& values, const Value& value) {
  if (std::ranges::count(values, value) == 0) {
    values.push_back(value);
  }
}

}  // namespace

std::string class_of(lottery::Command command) {
  std::string words = std::to_string(command.index());
  const CommandMembers members(command);
  for (const auto& [name, text] : members.texts) {
    if (name == "payment" || name == "kind" || name == "state") {
      words += " " + text->substr(0, text->find('-'));
    }
  }
  return words;
}

// It begins with the words and draws that a log seldom has.
Garbler::Garbler(simnet::StreamKey key)
    : random_(key),
      texts_{
          {"chain", {std::string(lottery::kQuicknet)}},
          {"kind",
           {"charge", "refund", "payout", "dispute", "refund_failure", "unfunded_payout", "other"}},
          {"kinds", {"receipt", "wins"}},
          {"match", {"exact", "neighbour", "first", "place", "hits"}},
          {"sku", {"1-2", "1", "2-1", "1-9", "01-2", "1-", "1+2", "1-2-3", "12345x"}},
          {"state", {"open", "succeeded", "failed", "disputed"}},
          {"staff", {"somebody"}},
          {"user", {std::string(lottery::kLedgerItself)}},
          {"reason", {"a mistake"}}} {
  lottery::OpenDraw open{"without-a-game", "ticket", 5, 100, 1'800'000'000'000'000, 5'000'000};
  learn(open);
  open.draw = "by-quicknet";
  open.commitment = std::string(64, 'b');
  open.game = usual_game();
  open.beacon = {40'000'000, lottery::kQuicknetPeriod_us, 0, "", std::string(lottery::kQuicknet)};
  learn(open);
}

void Garbler::learn(lottery::Command command) {
  const CommandMembers members(command);
  for (const auto& [name, text] : members.texts) {
    add_once(texts_[name], *text);
    if (constexpr std::string_view kPayout = "payout-"; text->starts_with(kPayout)) {
      add_once(texts_["payout"], text->substr(kPayout.size()));
    }
  }
  for (const auto& [name, number] : members.numbers) {
    add_once(numbers_[name], *number);
  }
  by_type_[command.index()].push_back(command);
}

void Garbler::garble(const std::string& name, std::string& text) {
  constexpr std::array<std::size_t, 11> kLengths{1,   64,  200, 201,  255, 256,
                                                 257, 500, 501, 4096, 4097};
  const std::uint64_t way = random_.below(8);
  if (way < 3 && texts_.contains(name)) {
    text = pick(texts_[name]);
  } else if (way < 5) {
    text.assign(pick(kLengths), 'a');
  } else if (way == 5 && !text.empty()) {
    const char letter = pick(std::string_view("019a:"));
    text[random_.below(text.size())] = letter;
  } else {
    text.resize(way == 6 ? random_.below(text.size() + 1) : 0);
  }
}

// Most limits are powers of ten.
void Garbler::garble(const std::string& name, std::int64_t& number) {
  std::int64_t power = 1;
  for (std::uint64_t zeros = random_.below(17); zeros > 0; --zeros) {
    power *= 10;
  }
  const std::int64_t known = numbers_.contains(name) ? pick(numbers_[name]) : 1;
  number = pick(std::array<std::int64_t, 11>{0, -1, 1, number - 1, number + 1, known, power,
                                             power + 1, 10 * power, -power, -power - 1});
}

lottery::Command Garbler::garbled(lottery::Command command) {
  std::visit(
      [this](auto& each) {
        if constexpr (requires {
                        each.user;
                        each.key;
                      }) {  // else most would be refused for their key alone
          each.key += random_.ratio(3, 4) ? std::to_string(random_.below(1000)) : "";
        }
      },
      command);
  for (int left = pick(std::array{0, 1, 1, 1, 1, 1, 2, 2}); left > 0; --left) {
    const CommandMembers members(command);
    const std::size_t values = members.texts.size() + members.numbers.size();
    const std::size_t place =
        random_.below(std::max<std::size_t>(1, values + members.resizers.size()));
    if (place < members.texts.size()) {
      garble(members.texts[place].first, *members.texts[place].second);
    } else if (place < values) {
      const auto [name, number] = members.numbers[place - members.texts.size()];
      garble(name, *number);
    } else if (!members.resizers.empty()) {
      members.resizers[place - values](pick(std::array<std::size_t, 5>{0, 1, 2, 16, 17}));
    }
  }
  return command;
}

lottery::Command Garbler::any() {
  constexpr std::size_t kTypes = std::variant_size_v<lottery::CommandVariant>;
  const std::size_t type = random_.below(kTypes);
  if (by_type_.contains(type)) {
    return garbled(pick(by_type_[type]));
  }
  lottery::Command command = boost::mp11::mp_with_index<kTypes>(type, [](auto index) {
    return lottery::Command(std::in_place_index<decltype(index)::value>);
  });
  const CommandMembers members(command);
  for (const auto& [name, text] : members.texts) {
    *text = texts_.contains(name) ? pick(texts_[name]) : name;
  }
  for (const auto& [name, number] : members.numbers) {
    *number = numbers_.contains(name) ? pick(numbers_[name]) : 1;
  }
  return garbled(std::move(command));
}

}  // namespace properties
