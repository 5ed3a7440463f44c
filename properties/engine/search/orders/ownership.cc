#include "properties/engine/search/orders/ownership.h"

#include <algorithm>

namespace orders {
namespace {

// A UUID, a ULID or the like. A shorter value may be equal by chance, and a time is no id.
void add_if_id(const calls::Value& value, std::vector<std::string>& ids) {
  constexpr std::size_t kShortestId = 16;
  if (value && value->size() >= kShortestId &&
      value->find_first_of("0123456789") != std::string::npos) {
    if (std::optional<std::string> id =
            calls::comparable_value({calls::Token::Kind::literal, *value})) {
      ids.push_back(std::move(*id));
    }
  }
}

std::vector<std::string> ids_in(const calls::Request& request) {
  std::vector<std::string> ids;
  for (const calls::Parameter& parameter : request.parameters) {
    add_if_id(parameter.value, ids);
  }
  return ids;
}

std::vector<std::string> ids_in(const calls::Answer& answer) {
  std::vector<std::string> ids;
  for (const calls::Row& row : answer.rows) {
    for (const calls::Value& cell : row) {
      add_if_id(cell, ids);
    }
  }
  return ids;
}

}  // namespace

void Ownership::add(std::size_t call, std::size_t member) {
  of_members_[call] = {member, ++counts_[calls_[call].request.operation][member]};
  const std::vector<calls::StatementFootprint>& statements = footprints_.statements_of(call);
  if (statements.empty()) {
    return;
  }
  // A BEGIN says too little to be sure whose it is.
  if (statements.back().is_in_transaction && !footprints_.of(call).empty()) {
    transactions_[calls_[call].connection] = member;
  } else if (!statements.back().is_in_transaction ||
             statements.back().effect.kind == calls::SqlEffect::Kind::end) {
    transactions_.erase(calls_[call].connection);
  }
}

void Ownership::note_ids(const std::vector<std::string>& ids, std::size_t call, bool are_sent) {
  const auto made = of_members_.find(call);
  const bool is_of_member = made != of_members_.end();
  for (const std::string& text : ids) {
    Id& id = ids_.try_emplace(text, Id{.is_made_up = are_sent && is_of_member}).first->second;
    if (is_of_member) {
      id.members.insert(made->second.member);
      id.calls.push_back(call);
    }
  }
}

void Ownership::learn_of_calls_before(std::size_t end) {
  const auto learn_of_answer = [this](std::size_t call) {
    const std::optional<calls::Answer>& answer = calls_[call].answer;
    if (answer) {
      note_ids(ids_in(*answer), call, false);
    }
    return answer.has_value();
  };
  std::erase_if(unanswered_, learn_of_answer);
  for (; next_call_ < end; ++next_call_) {
    note_ids(ids_in(calls_[next_call_].request), next_call_, true);
    if (!learn_of_answer(next_call_)) {
      unanswered_.push_back(next_call_);
    }
  }
}

// The counterpart may have the id in an answer that has not come yet.
bool Ownership::has_counterpart(std::size_t call) const {
  const MembersCall& own = of_members_.at(call);
  const std::string& operation = calls_[call].request.operation;
  return std::ranges::any_of(counts_.at(operation), [&](const auto& other) {
    const auto is_its_counterpart = [&](std::size_t it) {
      const auto made = of_members_.find(it);
      return made != of_members_.end() && made->second.member == other.first &&
             made->second.number == own.number && calls_[it].request.operation == operation;
    };
    return other.first != own.member && other.second >= own.number &&
           std::ranges::none_of(unanswered_, is_its_counterpart);
  });
}

std::optional<std::size_t> Ownership::owner_of(std::size_t call) {
  if (const auto open = transactions_.find(calls_[call].connection); open != transactions_.end()) {
    return open->second;
  }
  learn_of_calls_before(call);
  std::set<std::size_t> owners;
  for (const std::string& text : ids_in(calls_[call].request)) {
    const auto id = ids_.find(text);
    if (id != ids_.end() && id->second.members.size() == 1 &&
        (id->second.is_made_up || std::ranges::any_of(id->second.calls, [this](std::size_t it) {
           return has_counterpart(it);
         }))) {
      owners.insert(*id->second.members.begin());
    }
  }
  return owners.size() == 1 ? std::optional(*owners.begin()) : std::nullopt;
}

}  // namespace orders
