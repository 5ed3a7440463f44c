#include "traces/explain/subject.h"

#include <algorithm>

namespace run_diff {
namespace {

using IdsByGroup = std::map<std::size_t, Ids>;

IdsByGroup ids_by_group(const Run& run) {
  IdsByGroup groups;
  for (std::size_t i = 0; i < run.calls.size(); ++i) {
    const Ids& ids = run.ids.is_list(i) ? run.ids.in_request(i) : run.ids.of(i);
    if (!ids.empty() && !run.is_of_final_check(i)) {
      groups[run.group_of(i)].insert(ids.begin(), ids.end());
    }
  }
  return groups;
}

bool has_kind(const Ids& ids, const std::string& kind) {
  return std::ranges::any_of(ids, [&](const std::string& id) { return kind_of_id(id) == kind; });
}

// An id that most groups have says nothing, unless there are only a few.
bool is_particular(const IdsByGroup& groups, const std::string& id) {
  constexpr std::size_t kFewGroups = 3;
  const std::string kind = kind_of_id(id);
  std::size_t with_id = 0;
  std::size_t with_kind = 0;
  for (const auto& [group, ids] : groups) {
    with_id += ids.contains(id) ? 1 : 0;
    with_kind += has_kind(ids, kind) ? 1 : 0;
  }
  return with_id <= kFewGroups || 10 * with_id <= 7 * with_kind;
}

// Of those that are particular to the group. None: it has no such id.
Ids most_used_id(const Run& run, const IdsByGroup& groups, std::size_t group) {
  std::map<std::string, std::size_t> uses;
  for (std::size_t i = group; i < run.calls.size(); ++i) {
    for (const std::string& id : run.group_of(i) == group ? run.ids.in_request(i) : Ids()) {
      ++uses[id];
    }
  }
  std::erase_if(uses, [&](const auto& it) { return !is_particular(groups, it.first); });
  const auto most = std::ranges::max_element(uses, {}, [](const auto& it) { return it.second; });
  return most == uses.end() ? Ids() : Ids{most->first};
}

// Not all need to agree, because a call may have been given to the wrong group.
bool belongs_to(const IdsByGroup& groups, const std::string& id, const Ids& subject,
                const Ids& kinds) {
  std::size_t own = 0;
  std::size_t foreign = 0;
  for (const auto& [group, ids] : groups) {
    if (!ids.contains(id)) {
      continue;
    }
    if (have_one_in_common(subject, ids)) {
      ++own;
    } else if (std::ranges::any_of(ids, [&](const std::string& other) {
                 return other != id && kinds.contains(kind_of_id(other));
               })) {
      ++foreign;
    }
  }
  return own > 4 * foreign;
}

}  // namespace

Ids ids_at(const Run& run, std::span<const std::size_t> calls) {
  const IdsByGroup groups = ids_by_group(run);
  Ids found;
  for (const std::size_t call : calls) {
    const std::size_t group = run.group_of(call);
    for (Ids ids :
         {run.ids.in_request(group), run.ids.in_request(call),
          run.ids.is_list(call) ? Ids() : run.ids.of(call), most_used_id(run, groups, group)}) {
      std::erase_if(ids, [&](const std::string& id) { return !is_particular(groups, id); });
      if (!ids.empty()) {
        found.merge(ids);
        break;
      }
    }
  }
  return found;
}

Ids with_related_ids(const Run& run, Ids ids) {
  constexpr int kHops = 3;
  constexpr std::size_t kMostIds = 60;
  const IdsByGroup groups = ids_by_group(run);
  for (int hop = 0; hop < kHops && ids.size() < kMostIds; ++hop) {
    Ids kinds;
    for (const std::string& id : ids) {
      kinds.insert(kind_of_id(id));
    }
    Ids near;
    for (const auto& [group, own] : groups) {
      if (have_one_in_common(ids, own)) {
        near.insert(own.begin(), own.end());
      }
    }
    std::erase_if(near, [&](const std::string& id) {
      return ids.contains(id) || !belongs_to(groups, id, ids, kinds) || !is_particular(groups, id);
    });
    ids.merge(near);
  }
  return ids;
}

std::vector<bool> calls_about(const Run& run, const Ids& ids) {
  std::vector<bool> about(run.calls.size());
  for (std::size_t i = 0; i < run.calls.size(); ++i) {
    if (have_one_in_common(run.ids.is_list(i) ? run.ids.in_request(i) : run.ids.of(i), ids)) {
      about[run.group_of(i)] = true;
    }
  }
  for (std::size_t i = 0; i < run.calls.size(); ++i) {
    about[i] = about[run.group_of(i)];
  }
  return about;
}

}  // namespace run_diff
