#include "properties/engine/trace/blind_spot.h"

#include <algorithm>
#include <array>
#include <span>

#include "system/text/text.h"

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
    Wording{"no_check", "nothing checks the result of a run",
            "Add `checks`, `tables`, an assertion, or a final service that asks the system"},
    Wording{"no_write", "no request changed anything, even without faults: {1}",
            "`test --seed 1 --no-faults --calls` shows the requests and their responses"},
    Wording{
        "unchecked_rows", "the clients change rows, but nothing checks them: {1}",
        "Add `checks` or `tables` for stock and money, or a final service that asks the system"},
    Wording{"failed_write", "a request of the clients never succeeds, even without faults: {1}",
            "Correct its route or its credentials"},
    Wording{"empty_table", "each check reads a table that has no row, even after the clients: {1}",
            "Let the clients take the path that writes it"},
    Wording{"no_fault", "no fault took effect", "See `faults` in x-drawproof, or run more seeds"},
    Wording{"impossible_kind", "these kinds of faults have no target: {1}",
            "Remove them from `faults`"},
    Wording{"server_down", "{0} fails even without faults, and stays down",
            "If it only starts before what it needs, give it `restart`"},
    Wording{"no_test_command",
            "no test command has run, because no service reports antithesis_setup in time",
            "Report it when {0} can begin"},
    Wording{"other_timing",
            "the final checks fail in the first run, and pass in seed 1 without faults, where they "
            "come at another time: {1}",
            "Change `duration` to see whether that time matters"},
    Wording{"unread_rows", "the rows of some runs were not checked: {1}",
            "docs/reference/checks.md says what reading needs"},
    Wording{"uncompared_payment",
            "a fault may have doubled a payment, but the same run without faults has died",
            "Run that seed with --no-faults"},
    Wording{"refused_with_effect",
            "a client was refused, but the rows are those of a run that accepts its request: {1}",
            "Unless that response means \"already done\", it is a bug. A server that does not know "
            "whether it has committed must respond with 5xx"},
    Wording{"stale_trace", "these traces neither reproduce their failure nor show it fixed: {1}",
            "Replace each with the trace of a new search, or delete it"},
    Wording{"unread_payments", "the records of {1} were not read, so payments were not checked",
            "Name that directory too"},
    Wording{"unmatched_payments", "transactions at the provider fit no payment ({1}, listed above)",
            "`drawproof payments` lists and settles them"},
    Wording{"other", "{1}", ""},
    Wording{"untried_faults", "{1}", ""},
    Wording{"undecoded_connection", "races over the connections {0} ({1}), which are not decoded",
            "If they use TLS, turn it off for the simulation"},
    Wording{"unnamed_charge",
            "a double charge without a fault, because charges of {0} name no order (their "
            "metadata: {1})",
            "Add metadata[order]"},
    Wording{"unnamed_refund",
            "a double refund without a fault, because refunds of {0} name no return (their "
            "metadata: {1})",
            "Add metadata[return]"},
    Wording{"no_refusal",
            "limits such as the stock, because no request was refused in the run without faults",
            "Let the clients want more than there is"},
    Wording{"stopped_client",
            "the rest of the script of {0}, which was stopped because it still ran long after the "
            "faults",
            "Give its requests a time limit, or make `grace` longer"},
    Wording{"stored_code", "races inside these calls, which could not be interleaved: {1}", ""},
    Wording{"late_effects", "effects that come more than {1} after the clients have ended", ""},
    Wording{"no_rest", "writes after the checks, because the system never became idle: {1}",
            "Make `grace` longer, or `rest` shorter than the time between two writes"},
    Wording{"undecided_rows",
            "{1} had other rows than the serial runs, but nothing shows them to be wrong",
            "Name fewer tables, or write a check"},
    Wording{"ignored_column", "these columns, which seem to hold ids or tokens: {1}", ""},
    Wording{"spared_file",
            "a power loss of {0} has spared unsynced changes that another machine had seen: {1}",
            ""},
    Wording{"unsimulated_key", "the limits that these keys set: {1}", ""},
    Wording{"fault_cut_short", "faults at {0} were cut short when the time for faults ended: {1}",
            "Make `duration` longer"},
    Wording{"fault_without_effect", "faults at {0} have had no effect: {1}", ""},
    Wording{"fault_never_struck", "faults at {0} were never injected: {1}", ""},
    Wording{"host_problem", "a run could not be evaluated on this machine: {1}", ""}};
static_assert(kWordings.size() == static_cast<std::size_t>(BlindSpot::Kind::host_problem) + 1);

// Those that share a sentence.
struct SpotGroup {
  BlindSpot::Kind kind = BlindSpot::Kind::other;
  std::vector<std::string> services;
  std::vector<std::string> subjects;

  const Wording& wording() const { return kWordings.at(static_cast<std::size_t>(kind)); }

  std::string words(std::string_view pattern) const {
    constexpr std::size_t kNamed = 3;
    const std::span named = std::span(subjects).first(std::min(kNamed, subjects.size()));
    const char* const none = kind == BlindSpot::Kind::undecided_rows ? "some runs" : "none";
    std::string listed = named.empty() ? none : fmt::format("{}", fmt::join(named, "; "));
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

std::string_view to_string(BlindSpot::Kind kind) {
  return kWordings.at(static_cast<std::size_t>(kind)).name;
}

GapKinds acceptable_gaps() {
  GapKinds kinds;
  for (std::size_t i = 0; i <= static_cast<std::size_t>(BlindSpot::Kind::stale_trace); ++i) {
    kinds.insert(static_cast<BlindSpot::Kind>(i));
  }
  return kinds;
}

bool has_kind(const BlindSpots& spots, BlindSpot::Kind kind) {
  return std::ranges::find(spots, kind, &BlindSpot::kind) != spots.end();
}

bool is_unevaluated(const BlindSpots& spots) {
  using enum BlindSpot::Kind;
  return has_kind(spots, unread_rows) || has_kind(spots, uncompared_payment) ||
         has_kind(spots, host_problem);
}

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

faults::Json json_of(const BlindSpots& spots) {
  return json_list(groups_of(spots), [](const SpotGroup& group) -> faults::Json {
    return {{"kind", group.wording().name},
            {"is_gap", BlindSpot{.kind = group.kind}.is_gap()},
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
      spots.insert({.kind = BlindSpot::Kind::other, .subject = group.at("what")});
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

std::string service_of(const std::string& host) {
  const std::size_t last = host.find_last_not_of("0123456789");
  const bool has_number = last != std::string::npos && last > 0 && last + 1 < host.size();
  return has_number && host[last] == '-' ? host.substr(0, last) : host;
}

}  // namespace traces
