#include "traces/commands/prove/order_options.h"

#include "properties/engine/observed/order.h"

#include <CLI/CLI.hpp>

namespace commands {

std::vector<CLI::Option*> add_order_options(CLI::App& prove) {
  const auto add = [&](const char* name, const char* type, const char* help) {
    return prove.add_option(name)->description(help)->type_name(type)->group(kOfRequests);
  };
  return {
      add("--requests", "PATTERN",
          "Only requests whose whole operation, text or sender matches this, as in 'POST /pay/*'.\n"
          "It may be given several times; default: all")
          ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll),
      add("--at-once", "N", "How many requests run at the same time, 2 to 4; default: 2"),
      add("--preemptions", "N",
          "Only orders that interrupt a request at most so often; default: all orders"),
      add("--reduction", "TEXT",
          "Calls conflict if they may touch the same rows (default), or the same tables.\n"
          "With none, every order is run")
          ->check(CLI::IsMember({"rows", "tables", "none"}))};
}

search::OrderBounds order_bounds_in(const CLI::App& prove) {
  const auto value_of = [&](const char* name) {
    const CLI::Option* const option = prove.get_option_no_throw(name);
    return option == nullptr || option->count() == 0 ? std::nullopt
                                                     : std::optional(option->results().back());
  };
  search::OrderBounds bounds{
      .is_asked = value_of("--only").value_or("orders") == "orders",
      .has_faults = value_of("--only") == "orders" && value_of("--faults") == "1"};
  if (value_of("--requests")) {
    bounds.requests = prove.get_option("--requests")->results();
  }
  if (const std::optional<std::string> text = value_of("--at-once")) {
    bounds.at_once = natural(*text, "--at-once", 2, orders::kMostMembers);
  }
  if (const std::optional<std::string> text = value_of("--preemptions")) {
    bounds.most_preemptions = natural(*text, "--preemptions", 0, orders::kMostTurns);
  }
  if (const std::optional<std::string> text = value_of("--reduction"); text && text != "rows") {
    bounds.reduction = text == "tables" ? search::Reduction::tables : search::Reduction::none;
  }
  return bounds;
}

}  // namespace commands
