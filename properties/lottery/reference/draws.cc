// Draws in the reference: from opening to the published numbers.
#include <array>
#include <set>
#include <utility>

#include "properties/lottery/reference/ledger.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

using lottery::Reply;

bool plain_id(std::string_view id) { return id.find_first_of("[],:") == id.npos; }

bool beacon_allowed(const lottery::BeaconRound& beacon) {
  if (!beacon.chain.empty()) {
    return beacon.chain == "quicknet" && beacon.period_us == 3'000'000 && beacon.round > 0 &&
           beacon.round <= 100'000'000'000 && beacon.known_round == 0 && beacon.known_value.empty();
  }
  return beacon.period_us > 0 && beacon.period_us <= 86'400'000'000 && beacon.known_round >= 0 &&
         beacon.round > beacon.known_round && beacon.round - beacon.known_round <= 100'000 &&
         beacon.round <= 1'000'000'000'000'000'000 / beacon.period_us &&
         is_hash(beacon.known_value);
}

// The sale ends two rounds of the beacon before the value that decides.
bool ends_in_time(std::int64_t closes_at_us, const lottery::BeaconRound& beacon) {
  return closes_at_us <= moment_of(beacon) - 2 * beacon.period_us;
}

// Either nothing is drawn, or everything that it takes is there.
bool terms_allowed(const lottery::OpenDraw& command) {
  if (command.commitment.empty()) {
    return command.game == lottery::Game{} && command.beacon == lottery::BeaconRound{} &&
           command.series.empty();
  }
  return is_hash(command.commitment) && game_allowed(command.game, command.capacity) &&
         beacon_allowed(command.beacon) && ends_in_time(command.closes_at_us, command.beacon) &&
         plain_id(command.series);
}

bool price_allowed(std::int64_t price) { return 0 <= price && price <= lottery::kMaxTicketPrice; }

// Without seed, beacon, numbers, tiers and notice.
lottery::DrawResultView sealed_view(const std::string& id, const Draw& draw) {
  lottery::DrawResultView view;
  view.draw = id;
  view.state = name(draw.state);
  view.commitment = draw.commitment;
  view.round = draw.beacon.round;
  view.count = draw.sealed.count;
  view.sum = draw.sealed.sum;
  view.root = draw.sealed.root;
  view.offset = draw.offset;
  view.chain = draw.beacon.chain;
  return view;
}

}  // namespace

DrawState draw_state_named(std::string_view text) {
  DrawState state = DrawState::open;
  while (name(state) != text && state != DrawState::settled) {
    state = static_cast<DrawState>(static_cast<int>(state) + 1);
  }
  return state;
}

std::string_view name(DrawState state) {
  static constexpr std::array<std::string_view, 7> kNames{
      "OPEN", "CLOSED", "SEALED", "DRAWN", "PUBLISHED", "SETTLING", "SETTLED"};
  return kNames[static_cast<std::size_t>(state)];
}

std::string ReferenceLedger::draw_text(const std::string& id, const Draw& draw) const {
  const std::int64_t left = draw.game.kind == "numbered"
                                ? 1'000'000 * draw.capacity - (draw.next_ticket - 1)
                                : books_.account(account::stock(id, draw.sku)).free();
  return rpc::encode(lottery::DrawView{id, draw.sku, std::string(name(draw.state)), draw.capacity,
                                       left, draw.price, draw.closes_at_us, draw.version,
                                       draw.commitment, draw.game.kind, draw.numbers_at_us()});
}

Reply ReferenceLedger::run(const lottery::OpenDraw& command) {
  if (!plain_id(command.draw) || !plain_id(command.sku) || command.capacity < 1 ||
      !price_allowed(command.price) || command.hold_ttl_us < 1 ||
      command.hold_ttl_us > lottery::kMaxHoldTtl_us || !terms_allowed(command)) {
    return refusal(400, "bad_request");
  }
  if (draws_.contains(command.draw)) {
    return refusal(409, "exists");
  }
  for (const auto& [id, other] : draws_) {
    if (!other.commitment.empty() && other.commitment == command.commitment) {
      return refusal(409, "seed_reused");
    }
  }
  Draw& draw = draws_[command.draw];
  draw.sku = command.sku;
  draw.capacity = command.capacity;
  draw.price = command.price;
  draw.closes_at_us = command.closes_at_us;
  draw.hold_ttl_us = command.hold_ttl_us;
  draw.commitment = command.commitment;
  draw.game = command.game;
  draw.beacon = command.beacon;
  draw.series = command.series;
  if (draw.game.kind != "numbered") {
    books_.post({"mint:" + command.draw + ":" + command.sku, "tickets",
                 account::mint(command.draw, command.sku),
                 account::stock(command.draw, command.sku), command.capacity});
  }
  books_.post({"reserve:" + command.draw, "money", std::string(account::kCapital),
               account::reserve(command.draw), worst_case(draw.game, draw.capacity)});
  return {201, draw_text(command.draw, draw)};
}

Reply ReferenceLedger::run(const lottery::AmendDraw& command) {
  const auto found = draws_.find(command.draw);
  if (found == draws_.end()) {
    return refusal(404, "not_found");
  }
  if (!price_allowed(command.price) || command.closes_at_us <= now_us_) {
    return refusal(400, "bad_request");
  }
  Draw& draw = found->second;
  if (!draw.sells_at(now_us_)) {
    return refusal(409, "closed");
  }
  if (command.expected_version == draw.version) {
    if (!draw.commitment.empty() && !ends_in_time(command.closes_at_us, draw.beacon)) {
      return refusal(400, "bad_request");
    }
    ++draw.version;
    draw.price = command.price;
    draw.closes_at_us = command.closes_at_us;
  } else if (command.expected_version != draw.version - 1 || command.price != draw.price ||
             command.closes_at_us != draw.closes_at_us) {
    return refusal(409, "changed", draw_text(command.draw, draw));
  }
  return {200, draw_text(command.draw, draw)};
}

Reply ReferenceLedger::run(const lottery::CloseDraws&) {
  std::set<std::string_view> closing;
  std::set<std::pair<std::int64_t, std::string>> in_order;
  for (auto& [id, draw] : draws_) {
    if (draw.state == DrawState::open && draw.closes_at_us <= now_us_) {
      draw.state = DrawState::closed;
      closing.insert(id);
      in_order.emplace(draw.closes_at_us, id);
    }
  }
  end_sale(closing);
  for (const auto& [closes_at_us, id] : in_order) {
    announce(id, draws_.find(id)->second, "closed", draw_text(id, draws_.at(id)));
  }
  return number_reply("closed", static_cast<std::int64_t>(closing.size()));
}

Reply ReferenceLedger::run(const lottery::CloseDraw& command) {
  const auto found = draws_.find(command.draw);
  if (found == draws_.end()) {
    return refusal(404, "not_found");
  }
  Draw& draw = found->second;
  if (draw.state != DrawState::open && draw.state != DrawState::closed) {
    return refusal(409, "irreversible");
  }
  if (draw.state == DrawState::open) {
    draw.state = DrawState::closed;
    end_sale({command.draw});
    announce(command.draw, draw, "closed", draw_text(command.draw, draw));
  }
  return {200, draw_text(command.draw, draw)};
}

void ReferenceLedger::announce(const std::string& id, Draw& draw, std::string kind,
                               std::string payload) {
  outbox_.tell("draw:" + id, std::move(kind), std::move(payload));
  draw.announced.push_back(draw.state < DrawState::published ? "" : result_text(id, draw));
}

// Ends the open purchases of draws that close.
void ReferenceLedger::end_sale(const std::set<std::string_view>& draws) {
  const std::vector<PurchaseId> open(open_.begin(), open_.end());
  for (const PurchaseId& id : open) {
    Purchase& purchase = purchases_.at(id);
    if (!draws.contains(purchase.draw)) {
      continue;
    }
    if (purchase.state == PurchaseState::held) {
      release(purchase, PurchaseState::expired, "expired");
    } else if (purchase.state == PurchaseState::charging) {
      release(purchase, PurchaseState::abandoning, "void");
    }
  }
}

Manifest ReferenceLedger::manifest(const std::string& draw) const {
  std::vector<Ticket> tickets;
  for (auto at = tickets_.lower_bound({draw, 0}); at != tickets_.end() && at->first.first == draw;
       ++at) {
    const Purchase& purchase = *this->purchase(at->second);
    tickets.push_back({at->first.second, purchase.price / purchase.count, purchase.text,
                       purchase.user, purchase.sku});
  }
  return manifest_of(tickets);
}

// A step that has an effect needs the token of the draw's lock, and its lease must be live.
bool ReferenceLedger::steps(const std::string& draw, std::int64_t token) const {
  const auto lease = locks_.leases().find("draw:" + draw);
  return lease != locks_.leases().end() && lease->second.token == token &&
         now_us_ < lease->second.ends_us;
}

// The reply does not show seed, beacon and numbers before they are published.
std::string ReferenceLedger::result_text(const std::string& id, const Draw& draw) {
  lottery::DrawResultView view = sealed_view(id, draw);
  view.notice = draw.notice;
  if (draw.state >= DrawState::settling) {
    view.tiers = draw.tiers;
  }
  if (draw.state >= DrawState::published) {
    view.seed = draw.seed;
    view.beacon = draw.beacon_value;
    view.numbers = draw.numbers;
  }
  return rpc::encode(view);
}

Reply ReferenceLedger::run(const lottery::SealDraw& command) {
  const auto found = draws_.find(command.draw);
  if (found == draws_.end()) {
    return refusal(404, "not_found");
  }
  Draw& draw = found->second;
  if (draw.state == DrawState::open) {
    return refusal(409, "irreversible");
  }
  const bool first = draw.state == DrawState::closed;
  if (first && !steps(command.draw, command.token)) {
    return refusal(409, "fenced");
  }
  const Manifest right = first ? manifest(command.draw) : draw.sealed;
  if (command.count != right.count || command.sum != right.sum || command.root != right.root) {
    return refusal(409, first ? "mismatch" : "irreversible");
  }
  if (first) {
    draw.sealed = right;
    draw.state = DrawState::sealed;
    if (!draw.series.empty()) {
      const std::string series = account::series(draw.series);
      books_.post({"jackpot:" + command.draw, "money", series, account::pool(command.draw),
                   books_.account(series).free()});
    }
  }
  return {200, result_text(command.draw, draw)};
}

Reply ReferenceLedger::run(const lottery::DrawNumbers& command) {
  if (command.seed.empty() || command.seed.size() > 256) {
    return refusal(400, "bad_request");
  }
  const auto found = draws_.find(command.draw);
  if (found == draws_.end()) {
    return refusal(404, "not_found");
  }
  Draw& draw = found->second;
  if (draw.state == DrawState::sealed) {
    if (!steps(command.draw, command.token)) {
      return refusal(409, "fenced");
    }
    if (sha256_hex(command.seed) != draw.commitment || !may_be_value(command.beacon, draw.beacon)) {
      return refusal(409, "mismatch");
    }
    draw.seed = command.seed;
    draw.beacon_value = command.beacon;
    draw.numbers =
        numbers_of(draw.game, draw.seed, draw.sealed.root, draw.beacon_value, draw.sealed.count);
    draw.state = DrawState::drawn;
    const lottery::DrawnNumbers secret{draw.seed, draw.beacon_value, draw.numbers};
    std::string text = rpc::encode(secret);
    for (const std::int64_t drawn : draw.numbers) {
      text += std::string(20, ' ').substr(std::to_string(drawn).size());
    }
    const lottery::SealedNumbers told{command.draw,
                                      encrypted(text, key_of_result(command.draw, draw.seed))};
    announce(command.draw, draw, "drawn", rpc::encode(told));
  } else if (draw.seed != command.seed) {
    return refusal(409, "irreversible");
  }
  return {200, result_text(command.draw, draw)};
}

Reply ReferenceLedger::run(const lottery::PublishDraw& command) {
  const auto found = draws_.find(command.draw);
  if (found == draws_.end()) {
    return refusal(404, "not_found");
  }
  Draw& draw = found->second;
  if (draw.state < DrawState::drawn) {
    return refusal(409, "irreversible");
  }
  if (draw.state == DrawState::drawn && !steps(command.draw, command.token)) {
    return refusal(409, "fenced");
  }
  if (draw.state != DrawState::drawn) {
    return {200, result_text(command.draw, draw)};
  }
  draw.state = DrawState::published;
  draw.offset = index_;
  const lottery::PublishedResult told{key_of_result(command.draw, draw.seed),
                                      sealed_view(command.draw, draw)};
  announce(command.draw, draw, "published", rpc::encode(told));
  publish(command.draw, draw);
  return {200, result_text(command.draw, draw)};
}

Reply ReferenceLedger::run(const lottery::CorrectResult& command) {
  const auto found = draws_.find(command.draw);
  if (found == draws_.end()) {
    return refusal(404, "not_found");
  }
  if (command.notice.size() > 500) {
    return refusal(400, "bad_request");
  }
  Draw& draw = found->second;
  if (draw.state < DrawState::published) {
    return refusal(409, "irreversible");
  }
  if (command.notice != draw.notice) {
    draw.notice = command.notice;
    announce(command.draw, draw, "corrected",
             rpc::encode(lottery::NoticeChanged{command.draw, command.notice}));
  }
  return {200, result_text(command.draw, draw)};
}

TableRows ReferenceLedger::draw_rows() const {
  TableRows rows;
  for (const auto& [id, draw] : draws_) {
    rows.push_back({id, draw.sku, std::string(name(draw.state)), std::to_string(draw.capacity),
                    std::to_string(draw.price), std::to_string(draw.closes_at_us),
                    std::to_string(draw.hold_ttl_us), std::to_string(draw.next_ticket),
                    std::to_string(draw.version), draw.commitment, draw.game.kind,
                    std::to_string(draw.numbers_at_us())});
  }
  return rows;
}

TableRows ReferenceLedger::result_rows() const {
  TableRows rows;
  for (const auto& [id, draw] : draws_) {
    if (draw.state == DrawState::open || draw.state == DrawState::closed) {
      continue;
    }
    rows.push_back({id, std::to_string(draw.sealed.count), std::to_string(draw.sealed.sum),
                    draw.sealed.root, draw.seed, draw.beacon_value, joined(draw.numbers, ","),
                    std::to_string(draw.offset), std::to_string(draw.checked),
                    std::to_string(draw.wins.size()), std::to_string(draw.credited), draw.notice});
  }
  return rows;
}

}  // namespace properties
