#include "system/lottery/rules/draw_results.h"

#include "system/lottery/protocol/refusals.h"
#include "system/lottery/rules/draw_numbers.h"
#include "system/lottery/rules/merkle_tree.h"
#include "system/lottery/rules/number_list.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

// A ticket's price is that of its purchase divided by the count, which leaves no remainder.
const std::string kTickets =
    "SELECT t.number, t.purchase, t.owner, p.price / p.count, p.sku FROM tickets AS t "
    "JOIN purchases AS p ON p.id = t.purchase WHERE t.draw = ?1 AND t.number BETWEEN ?2 AND ?3 "
    "ORDER BY t.number";

TicketRow read_ticket(const store::Query& row) {
  return {row.integer(0), row.text(1), row.text(2), row.integer(3), row.text(4)};
}

// The owner comes last, so that no text in it can be taken for another field.
std::string leaf_of(const TicketRow& ticket) {
  return std::to_string(ticket.number) + ":" + std::to_string(ticket.price) + ":" +
         ticket.purchase + ":" + ticket.choice + ":" + ticket.owner;
}

void hide_numbers(DrawResultView& view) {
  view.seed.clear();
  view.beacon.clear();
  view.numbers.clear();
}

// Whether `value` is the beacon's value of the round that the draw named when it opened. Of a
// signature only the form is checked: see docs/lottery/operate-the-lottery.md.
bool is_the_beacons(const BeaconRound& beacon, std::string_view value) {
  if (!beacon.chain.empty()) {
    return is_signature(value);
  }
  if (!is_digest(value)) {
    return false;
  }
  Digest digest = digest_of_hex(value);
  for (std::int64_t round = beacon.round; round > beacon.known_round; --round) {
    digest = sha256(bytes_of(digest));
  }
  return hex_of(digest) == beacon.known_value;
}

}  // namespace

bool DrawResults::may_step(const Draw& draw, std::int64_t token, const LogPoint& at) {
  const bool may = locks_.is_held(draw_lock(draw.id), token, at);
  probe::hit_if<"draws.step_fenced">(!may);
  return may;
}

Reply DrawResults::run(const SealDraw& command, const LogPoint& at) {
  std::optional<Draw> draw = draws_.find(command.draw);
  if (!draw.has_value()) {
    return refuse(Refusal::not_found);
  }
  if (draw->state != DrawState::closed) {
    const DrawResultView sealed = read(*draw);
    const bool repeated = draw->state != DrawState::open && sealed.count == command.count &&
                          sealed.sum == command.sum && sealed.root == command.root;
    return repeated ? reply_about(*draw) : refuse(Refusal::irreversible);
  }
  if (!may_step(*draw, command.token, at)) {
    return refuse(Refusal::fenced);
  }
  const Manifest ours = manifest_of(command.draw);
  if (command.count != ours.count || command.sum != ours.sum || command.root != hex_of(ours.root)) {
    return refuse(Refusal::mismatch);
  }
  database_.run(
      "INSERT INTO draw_results(draw, count, sum, root, seed, beacon, numbers, log_offset, "
      "checked, wins, credited, notice) VALUES (?1, ?2, ?3, ?4, '', '', '', 0, 0, 0, 0, '')",
      command.draw, command.count, command.sum, command.root);
  add_what_the_series_has(*draw);
  draws_.move_to(*draw, DrawState::sealed);
  return reply_about(*draw);
}

// What nobody won in earlier draws of the series. Nothing is added later, so the pool is known
// before the numbers are.
void DrawResults::add_what_the_series_has(const Draw& draw) {
  invariant(draw.state == DrawState::closed, "the pool is fixed before the draw is sealed");
  const std::string series = draws_.terms(draw.id).series;
  if (!series.empty()) {
    const std::string account = series_account(series);
    const std::int64_t left = books_.account(account).spare();
    probe::hit_if<"draws.jackpot_grew">(left > 0);
    books_.post(Ledger::money, {"jackpot:" + draw.id, account, pool_account(draw.id), left});
  }
}

Reply DrawResults::run(const DrawNumbers& command, const LogPoint& at) {
  if (command.seed.empty() || command.seed.size() > kMaxSeedBytes) {
    return refuse(Refusal::bad_request);
  }
  std::optional<Draw> draw = draws_.find(command.draw);
  if (!draw.has_value()) {
    return refuse(Refusal::not_found);
  }
  const DrawResultView sealed = read(*draw);
  if (draw->state != DrawState::sealed) {
    return sealed.seed == command.seed ? reply_about(*draw) : refuse(Refusal::irreversible);
  }
  if (!may_step(*draw, command.token, at)) {
    return refuse(Refusal::fenced);
  }
  const DrawTerms terms = draws_.terms(command.draw);
  if (hex_of(sha256(command.seed)) != draw->commitment ||
      !is_the_beacons(terms.beacon, command.beacon)) {
    return refuse(Refusal::mismatch);
  }
  const Digest value = terms.beacon.chain.empty() ? digest_of_hex(command.beacon)
                                                  : digest_of_signature(command.beacon);
  const auto numbers =
      draw_numbers(terms.game, command.seed, digest_of_hex(sealed.root), value, sealed.count);
  database_.run("UPDATE draw_results SET seed = ?2, beacon = ?3, numbers = ?4 WHERE draw = ?1",
                command.draw, command.seed, command.beacon, joined(numbers));
  draws_.move_to(*draw, DrawState::drawn);
  const DrawnNumbers secret{command.seed, command.beacon, numbers};
  const SealedNumbers sealed_numbers{
      command.draw, seal(sealed_text(secret), result_key(command.draw, command.seed))};
  outbox_.append(draw_topic(command.draw), "drawn", rpc::encode(sealed_numbers));
  return reply_about(*draw);
}

Reply DrawResults::run(const PublishDraw& command, const LogPoint& at) {
  std::optional<Draw> draw = draws_.find(command.draw);
  if (!draw.has_value()) {
    return refuse(Refusal::not_found);
  }
  if (draw->state >= DrawState::published) {
    return reply_about(*draw);
  }
  if (draw->state != DrawState::drawn) {
    return refuse(Refusal::irreversible);
  }
  if (!may_step(*draw, command.token, at)) {
    return refuse(Refusal::fenced);
  }
  database_.run("UPDATE draw_results SET log_offset = ?2 WHERE draw = ?1", command.draw, at.index);
  draws_.move_to(*draw, DrawState::published);
  PublishedResult published{{}, read(*draw)};
  invariant(!published.result.seed.empty(), "a result is published only after it was drawn");
  published.key = result_key(command.draw, published.result.seed);
  hide_numbers(published.result);
  outbox_.append(draw_topic(command.draw), "published", rpc::encode(published));
  prizes_.begin(*draw, at);
  return reply_about(*draw);
}

Reply DrawResults::run(const CorrectResult& command) {
  const std::optional<Draw> draw = draws_.find(command.draw);
  if (!draw.has_value()) {
    return refuse(Refusal::not_found);
  }
  if (command.notice.size() > kMaxNoticeBytes) {
    return refuse(Refusal::bad_request);
  }
  if (draw->state < DrawState::published) {
    return refuse(Refusal::irreversible);
  }
  if (read(*draw).notice != command.notice) {
    database_.run("UPDATE draw_results SET notice = ?2 WHERE draw = ?1", command.draw,
                  command.notice);
    const NoticeChanged changed{command.draw, command.notice};
    outbox_.append(draw_topic(command.draw), "corrected", rpc::encode(changed));
  }
  return reply_about(*draw);
}

std::optional<DrawResultView> DrawResults::find(std::string_view id) {
  const std::optional<Draw> draw = draws_.find(id);
  if (!draw.has_value()) {
    return std::nullopt;
  }
  DrawResultView view = read(*draw);
  if (draw->state < DrawState::published) {
    hide_numbers(view);
  }
  return view;
}

Reply DrawResults::reply_about(const Draw& draw) { return reply_with(200, find(draw.id).value()); }

// Returns everything, including numbers that are not published yet.
DrawResultView DrawResults::read(const Draw& draw) {
  DrawResultView view;
  view.draw = draw.id;
  view.state = name_of(draw.state);
  view.commitment = draw.commitment;
  const BeaconRound beacon = draws_.terms(draw.id).beacon;
  view.round = beacon.round;
  view.chain = beacon.chain;
  store::Query query = database_.query(
      "SELECT count, sum, root, seed, numbers, log_offset, beacon, notice FROM draw_results "
      "WHERE draw = ?1",
      draw.id);
  if (query.step()) {
    view.beacon = query.text(6);
    view.notice = query.text(7);
    if (draw.state >= DrawState::settling) {
      view.tiers = prizes_.tiers(draw.id);
    }
    view.count = query.integer(0);
    view.sum = query.integer(1);
    view.root = query.text(2);
    view.seed = query.text(3);
    view.numbers = split(query.text(4));
    view.offset = query.integer(5);
  }
  return view;
}

TicketRows tickets_in(store::Database& books, std::string_view draw, std::int64_t first,
                      std::int64_t last) {
  return {books.query(kTickets, draw, first, last).all(read_ticket)};
}

DrawResults::Manifest DrawResults::manifest_of(std::string_view draw) {
  store::Query query = database_.query(kTickets, draw, std::int64_t{1}, INT64_MAX);
  Manifest manifest;
  MerkleTree tree;
  while (query.step()) {
    const TicketRow ticket = read_ticket(query);
    manifest.count += 1;
    manifest.sum += ticket.price;
    tree.add(leaf_of(ticket));
  }
  manifest.root = tree.root();
  return manifest;
}

}  // namespace lottery
