#include "traces/blind_spot.h"

#include <algorithm>
#include <array>
#include <span>

#include "system/input/options.h"
#include "traces/text.h"

namespace traces {
namespace {

// In `what`, {0} stands for the services and {1} for the subjects.
struct Wording {
  std::string_view name;
  std::string_view what;
  std::string_view remedy;
};

// By BlindSpot::Kind.
constexpr std::array kWordings{
    Wording{"undecoded_connection",
            "the connections {0} ({1}) are not decoded, so a race between their requests may be "
            "missed",
            "If they use TLS, turn it off for the simulation. docs/reference/calls.md lists the "
            "protocols that are decoded"},
    Wording{
        "unnamed_charge",
        "charges of {0} name no order (their metadata: {1}), so a double charge is only noticed "
        "if a fault has caused it",
        "Add metadata[order] to each, or compare the charges with the orders in a check"},
    Wording{
        "unnamed_refund",
        "refunds of {0} name no return (their metadata: {1}), so a double refund is only noticed "
        "if a fault has caused it",
        "Add metadata[return] to each, or count the refunds in a check"},
    Wording{"similar_charges",
            "{0} has charged one order more than once. The charges differ ({1}), so the provider "
            "takes them for instalments",
            "Send the same values with each try, or compare the charges with the orders in a final "
            "service. Metadata that only tells tries apart needs the word attempt in its name"},
    Wording{"spared_file",
            "a power loss of {0} has spared unsynced changes that another machine had seen: {1}",
            "To test whether they are durable, mount that folder in one service only"},
    Wording{"fault_cut_short", "faults at {0} were cut short when the time for faults ended: {1}",
            "Make `duration` longer"},
    Wording{"fault_without_effect", "faults at {0} have had no effect, and count as not tried: {1}",
            "`replay --calls` shows what a run does at that moment"},
    Wording{"fault_never_struck", "faults at {0} have never struck: {1}",
            "Their time or call must come while faults strike"},
    Wording{"impossible_kind",
            "these kinds of faults never strike, because they have no target: {1}",
            "Remove them from `faults`"},
    Wording{"server_down",
            "{0} fails even without faults. That does not count, because it has no healthcheck",
            "Give it one. If it only starts before what it needs, give it `restart` too"},
    Wording{
        "other_timing",
        "the final checks of the first run have failed, and hold in seed 1 without faults, where "
        "they come at another time: {1}",
        "Change `duration` to see whether that time matters"},
    Wording{"no_test_command",
            "no test command has run, because no service reports antithesis_setup in time",
            "Report it when {0} can begin"},
    Wording{"no_start_up", "no fault was injected, because a server could not start in seed 1", ""},
    Wording{"no_check", "nothing was checked but crashes",
            "Add a client, checks or tables, a final service, a healthcheck or an assertion"},
    Wording{"no_fault", "no fault has struck, so nothing is known about how it survives one", ""},
    Wording{"other", "{1}", ""},
    Wording{"unread_rows", "the rows were not judged: {1}",
            "docs/reference/checks.md says what reading needs"},
    Wording{"no_rest", "the rows were judged although the system had not come to rest: {1}",
            "A later write may be missed. Make `rest` shorter than the time between two of them"},
    Wording{"undecided_rows",
            "some runs have other rows than the serial runs that were tried, but nothing that "
            "shows them to be wrong",
            "Name fewer tables, or write a check"},
    Wording{"ignored_column",
            "these columns seem to hold ids or tokens, and were not compared: {1}",
            "If their values matter, write a check"},
    Wording{"uncompared_payment",
            "a fault may have doubled a payment, but the same run without faults has died",
            "Run that seed with --no-faults"},
    Wording{"idle_client",
            "{0} has only read, or has been refused, even without faults. So no sale is tested",
            "See what it does with --seed 1 --no-faults --calls. If the database lacks data, load "
            "it in `post_start`, and repeat that until the server listens"},
    Wording{"unjudged_client",
            "nothing checks the stock and the orders after faults, because {0} may then fail. The "
            "tables that were seen to change: {1}",
            "Name those of stock and money in `tables` of x-drawproof, or write `checks`"},
    Wording{"stopped_client",
            "{0} still ran long after the faults, and was stopped. So a server that hangs may be "
            "missed",
            "Give it a time limit for each request, or make `grace` longer"},
    Wording{
        "refused_with_effect",
        "a client was refused, but the rows are those of a run that accepts its request: {1}",
        "Unless that answer means \"already done\", it is a mistake. A server that does not know "
        "whether it has committed must answer with 5xx"}};
static_assert(kWordings.size() ==
              static_cast<std::size_t>(BlindSpot::Kind::refused_with_effect) + 1);

// Those that share a sentence.
struct SpotGroup {
  BlindSpot::Kind kind = BlindSpot::Kind::other;
  std::vector<std::string> services;
  std::vector<std::string> subjects;

  const Wording& wording() const { return kWordings.at(static_cast<std::size_t>(kind)); }

  std::string words(std::string_view pattern) const {
    constexpr std::size_t kNamed = 3;
    const std::span named = std::span(subjects).first(std::min(kNamed, subjects.size()));
    std::string listed = named.empty() ? "none" : fmt::format("{}", fmt::join(named, "; "));
    if (subjects.size() > kNamed) {
      listed += fmt::format("; and {} more", subjects.size() - kNamed);
    }
    const bool is_link = kind == BlindSpot::Kind::undecoded_connection;
    const std::string who = fmt::format("{}", fmt::join(services, is_link ? " -> " : ", "));
    return fmt::format(fmt::runtime(pattern), who, listed);
  }

  std::string sentence() const {
    const std::string_view remedy = wording().remedy;
    return words(wording().what) + (remedy.empty() ? "" : ". " + words(remedy));
  }
};

std::vector<SpotGroup> groups_of(const BlindSpots& spots) {
  std::vector<SpotGroup> groups;
  for (const BlindSpot& spot : spots) {
    if (groups.empty() || groups.back().kind != spot.kind ||
        groups.back().services != spot.services || spot.kind == BlindSpot::Kind::other) {
      groups.push_back({.kind = spot.kind, .services = spot.services, .subjects = {}});
    }
    if (!spot.subject.empty()) {
      groups.back().subjects.push_back(spot.subject);
    }
  }
  return groups;
}

}  // namespace

void add(BlindSpots& to, const BlindSpots& more) {
  constexpr std::ptrdiff_t kMostOfAKind = 100;
  for (const BlindSpot& spot : more) {
    if (std::ranges::count(to, spot.kind, &BlindSpot::kind) < kMostOfAKind) {
      to.insert(spot);
    }
  }
}

std::vector<std::string> sentences_of(const BlindSpots& spots) {
  std::vector<std::string> sentences;
  for (const SpotGroup& group : groups_of(spots)) {
    sentences.push_back(group.sentence());
  }
  return sentences;
}

std::string rows_of(const BlindSpots& spots) {
  std::string rows;
  for (const std::string& sentence : sentences_of(spots)) {
    rows += "Warning        " + input::harmless(sentence) + "\n";
  }
  return rows;
}

faults::Json json_of(const BlindSpots& spots) {
  return json_list(groups_of(spots), [](const SpotGroup& group) -> faults::Json {
    return {{"kind", group.wording().name},
            {"services", group.services},
            {"subjects", group.subjects},
            {"what", group.words(group.wording().what)},
            {"remedy", group.words(group.wording().remedy)}};
  });
}

BlindSpots blind_spots_from(const faults::Json& list) {
  BlindSpots spots;
  for (const faults::Json& group : list) {
    const auto* const wording =
        std::ranges::find(kWordings, group.at("kind").get<std::string>(), &Wording::name);
    if (wording == kWordings.end()) {
      continue;
    }
    std::vector<std::string> subjects = group.at("subjects");
    subjects.resize(std::max<std::size_t>(subjects.size(), 1));
    for (std::string& subject : subjects) {
      spots.insert({.kind = static_cast<BlindSpot::Kind>(wording - kWordings.begin()),
                    .services = group.at("services"),
                    .subject = std::move(subject)});
    }
  }
  return spots;
}

}  // namespace traces
