#include "properties/engine/search/aimed/evidence.h"

#include <algorithm>
#include <ranges>

#include "simnet/calls/bytes.h"

namespace aim {
namespace {

bool name_the_same_row(const calls::Touch& a, const calls::Touch& b) {
  const auto is_shared = [&](const auto& column) {
    const auto other = b.row.find(column.first);
    return other != b.row.end() && other->second == column.second;
  };
  return !a.name.empty() && a.name == b.name &&
         (b.row.empty() || std::ranges::any_of(a.row, is_shared));
}

// The segments of the path up to its first id: "/orders/5" of "POST /orders/5/pay". Empty: it has
// no id.
std::string_view resource_of(const calls::Request& request) {
  const std::size_t id = request.operation.find("/{id}");
  const std::size_t begin = request.operation.find('/');
  if (id == std::string::npos || request.text.size() <= id) {
    return {};
  }
  const std::size_t end = request.text.find_first_of("/?", id + 1);
  return std::string_view(request.text).substr(0, end).substr(begin);
}

// Null: the call is no single UPDATE of known columns.
const calls::SqlEffect* update_in(const std::vector<calls::StatementFootprint>& statements) {
  const bool is_update = statements.size() == 1 &&
                         statements.front().effect.kind == calls::SqlEffect::Kind::update &&
                         !statements.front().effect.assigned.empty();
  return is_update ? &statements.front().effect : nullptr;
}

// Those that the UPDATE names only once, to set them to a value. Times are left out, because an ORM
// stamps each row that it saves.
std::set<std::string> columns_set_blindly(const calls::Call& update) {
  const auto dialect =
      update.protocol == calls::Protocol::mysql ? calls::Dialect::mysql : calls::Dialect::postgres;
  const std::vector<calls::SqlTerm> terms = terms_of_statements(update.request, dialect).at(0);
  const auto end = std::ranges::find_if(terms, [](const auto& it) { return it.is("RETURNING"); });
  const auto where =
      std::find_if(terms.begin(), end, [](const auto& it) { return it.is("WHERE"); });
  std::set<std::string> columns;
  for (auto it = terms.begin(); where - it > 2; ++it) {
    const std::string& value = it[2].text;
    const bool is_time = value.size() > 10 && value[4] == '-' && value[7] == '-';
    const auto is_its_name = [&](const calls::SqlTerm& other) {
      return other.kind != calls::Token::Kind::literal && other.text == it->text;
    };
    if (it[1].is("=") && it[2].kind == calls::Token::Kind::literal && !is_time &&
        std::count_if(terms.begin(), end, is_its_name) == 1) {
      columns.insert(calls::lower_case(it->text));
    }
  }
  return columns;
}

}  // namespace

Evidence::Evidence(RunCalls& run) : run_(run) {
  users_.emplace();
  std::set<std::size_t> with_effect;  // pieces of work, by their first call
  for (const PlacedCall& it : run.all() | std::views::reverse) {
    const std::size_t work = run.work_of(it).front().call;
    if (with_effect.contains(work)) {
      calls_before_effects_.insert(it.call);
      sites_before_effects_.insert(it.site);
    }
    if (run.caller_of(it).is_client && !run.callee_of(it).is_provider) {
      users_.insert(run.call_of(it).request.credentials);
    }
    if (run.callee_of(it).is_provider && run.is_effect(it)) {
      payments_.push_back(it);
    }
    if (run.call_of(it).is_to_database() &&
        std::ranges::any_of(run.footprint_of(it), &calls::Touch::inserts)) {
      inserts_.push_back(it);
    }
    if (run.fills_a_cache(it)) {
      add_fill(it);
    }
    // A transaction may commit what it has changed before the call, such as a note of an event.
    const std::vector<PlacedCall>& changes = run.changes_of(it);
    const bool changes_itself = std::ranges::count(changes, it.call, &PlacedCall::call) > 0;
    if (run.call_of(it).is_at_store() ? changes_itself : run.is_effect(it)) {
      with_effect.insert(work);
    }
  }
}

void Evidence::add_fill(const PlacedCall& fill) {
  for (const PlacedCall& it : run_.work_of(fill)) {
    if (it.call < fill.call && run_.call_of(it).protocol != calls::Protocol::redis &&
        is_plain_read(run_.footprint_of(it))) {
      for (const std::string& key : run_.call_of(fill).request.writes) {
        add_touches(cached_[key], run_.footprint_of(it));
      }
    }
  }
}

bool Evidence::sees_through_cache(const PlacedCall& look, const PlacedCall& write) {
  const calls::Call& call = run_.call_of(look);
  return call.protocol == calls::Protocol::redis &&
         std::ranges::any_of(call.request.reads, [&](const std::string& key) {
           const auto read = cached_.find(key);
           return read != cached_.end() && looks_at_changes(read->second, run_.footprint_of(write));
         });
}

bool Evidence::would_overwrite(const PlacedCall& write, const PlacedCall& later) {
  const calls::SqlEffect* const own = update_in(run_.statements_of(write));
  const calls::SqlEffect* const other = update_in(run_.statements_of(later));
  if (own == nullptr || other == nullptr || run_.changes_of(later).empty() ||
      !name_the_same_data(write, later)) {
    return false;
  }
  const calls::Call& call = run_.call_of(write);
  const auto has_locked = [&](const PlacedCall& it) {
    return it.call < write.call && run_.call_of(it).transaction == call.transaction &&
           changes_data(run_.footprint_of(it)) && name_the_same_data(write, it);
  };
  const std::set<std::string> blind = columns_set_blindly(call);
  return std::ranges::find_first_of(blind, other->assigned) != blind.end() &&
         std::ranges::none_of(run_.work_of(write), has_locked);
}

bool Evidence::may_read_columns_of(const PlacedCall& look, const PlacedCall& write) {
  const calls::Request& request = run_.call_of(look).request;
  const calls::SqlEffect* const update = update_in(run_.statements_of(write));
  if (update == nullptr || !is_plain_read(run_.footprint_of(look)) ||
      request.operation.find('*') != std::string::npos) {
    return true;
  }
  const std::string text = calls::upper_case(request.operation);
  return std::ranges::any_of(update->assigned, [&](const std::string& column) {
    return text.find(calls::upper_case(column)) != std::string::npos;
  });
}

bool Evidence::can_see(const PlacedCall& look, const PlacedCall& write) {
  const calls::Footprint& looked_at = run_.footprint_of(look);
  if (!looks_at_changes(looked_at, run_.footprint_of(write))) {
    return sees_through_cache(look, write);
  }
  return run_.statements_of(write).empty() ||
         std::ranges::any_of(run_.changes_of(write), [&](const PlacedCall& it) {
           return looks_at_changes(looked_at, run_.footprint_of(it)) &&
                  may_read_columns_of(look, it);
         });
}

bool Evidence::name_the_same_data(const PlacedCall& a, const PlacedCall& b) {
  const calls::Footprint& others = run_.footprint_of(b);
  return std::ranges::any_of(run_.footprint_of(a), [&](const calls::Touch& own) {
    return std::ranges::any_of(others,
                               [&](const calls::Touch& it) { return name_the_same_row(own, it); });
  });
}

bool Evidence::is_guarded(const PlacedCall& check, const PlacedCall& rival) {
  const std::vector<PlacedCall>& of_rival = run_.work_of(rival);
  return std::ranges::any_of(run_.work_of(check), [&](const PlacedCall& it) {
    const calls::Call& call = run_.call_of(it);
    if (std::ranges::count(run_.footprint_of(it), calls::Mode::lock, &calls::Touch::mode) == 0) {
      return false;
    }
    if (it.call > check.call) {
      return call.request.only_reads() && name_the_same_data(it, check);
    }
    return call.transaction == run_.call_of(check).transaction &&
           std::ranges::any_of(of_rival, [&](const PlacedCall& other) {
             return run_.call_of(other).request == call.request;
           });
  });
}

bool Evidence::is_made_in_run(std::string_view id) const {
  const auto is_it = [id](const calls::Value& value) { return value == id; };
  return std::ranges::any_of(inserts_, [&](const PlacedCall& it) {
    const calls::Call& call = run_.call_of(it);
    return std::ranges::any_of(call.request.parameters, is_it, &calls::Parameter::value) ||
           (call.answer && !call.answer->rows.empty() &&
            std::ranges::any_of(call.answer->rows.front(), is_it));
  });
}

// Credentials tell users apart only if there are several. A resource mostly belongs to one user if
// two routes share it, or if it is made during the run, as an order is.
bool Evidence::is_of_same_user(const PlacedCall& a, const PlacedCall& b) const {
  const calls::Request& first = run_.call_of(a).request;
  const calls::Request& second = run_.call_of(b).request;
  if (run_.call_of(a).caller != run_.call_of(b).caller || !run_.caller_of(a).is_client) {
    return false;
  }
  if (users_.size() > 2 && !first.credentials.empty() && !second.credentials.empty()) {
    return first.credentials == second.credentials;
  }
  constexpr std::size_t kShortestToken = 8;  // a shorter id may be equal by chance
  const std::string_view resource = resource_of(first);
  if (resource.empty()) {
    return false;
  }
  const std::string_view id = resource.substr(resource.rfind('/') + 1);
  if (first.operation == second.operation) {
    const bool is_token =
        id.size() >= kShortestToken || id.find_first_not_of("0123456789") != std::string_view::npos;
    return resource == resource_of(second) && is_token && is_made_in_run(id);
  }
  return resource == resource_of(second) ||
         (id.size() >= kShortestToken && second.text.find(id) != std::string::npos);
}

bool Evidence::is_event_of_later_payment(const PlacedCall& request, const PlacedCall& event) const {
  return std::ranges::any_of(payments_, [&](const PlacedCall& it) {
    const calls::Call& call = run_.call_of(it);
    if (it.call > event.call ||
        call.request_transfer.sent_us < run_.call_of(request).answer_transfer.sent_us) {
      return false;
    }
    const std::string_view resource = resource_of(call.request);
    return !resource.empty() && run_.call_of(event).request.body.find(
                                    resource.substr(resource.rfind('/') + 1)) != std::string::npos;
  });
}

bool Evidence::follows_from(const PlacedCall& earlier, const PlacedCall& later) const {
  const PlacedCall& first = run_.root_of(earlier);
  const PlacedCall& second = run_.root_of(later);
  if (!run_.caller_of(first).is_client || run_.call_of(first).protocol != calls::Protocol::http ||
      run_.call_of(second).request_transfer.sent_us < run_.call_of(first).answer_transfer.sent_us) {
    return false;
  }
  return run_.caller_of(second).is_provider ? is_event_of_later_payment(first, second)
                                            : is_of_same_user(first, second);
}

// The polls of a job mostly find nothing, whatever was written.
bool Evidence::has_stopped(const PlacedCall& write, const PlacedCall& look) {
  return run_.parent_of(look) != nullptr && sites_before_effects_.contains(look.site) &&
         !calls_before_effects_.contains(look.call) && run_.changes_of(look).empty() &&
         name_the_same_data(write, look);
}

}  // namespace aim
