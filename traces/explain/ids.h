// The ids in the calls of a run: words such as "pi_3a9f" or "ann@example.com", and small numbers
// together with what they count, such as "order 3" for /orders/3 and for WHERE order_id = 3.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "traces/story/call_rows.h"

namespace run_diff {

using Calls = std::vector<story::CallRow>;
using Ids = std::set<std::string>;

class IdIndex {
 public:
  explicit IdIndex(const Calls& calls);

  const Ids& of(std::size_t call) const { return all_[call]; }
  const Ids& in_request(std::size_t call) const { return in_requests_[call]; }
  // Whether the call has many ids of one kind, and so is not about any one of them.
  bool is_list(std::size_t call) const { return is_list_[call]; }
  bool has(const std::string& id) const { return uses_.contains(id); }
  // How many calls have it.
  std::size_t uses_of(const std::string& id) const { return has(id) ? uses_.at(id) : 0; }
  // False for an id that a large share of the calls has, such as that of the only product.
  bool is_rare(const std::string& id) const;
  // How many bytes of the id tell it from the others, apart from those that begin with all of it.
  std::size_t unique_beginning(const std::string& id) const;
  // The ids of this run that a message or a log line names.
  Ids named_in(std::string_view text) const;

 private:
  void learn_nouns(const story::CallRow& call);
  void add_words(std::string_view text, std::string_view separators, Ids& ids) const;
  void add_values(const story::CallRow& call, const std::vector<story::NamedValue>& values,
                  Ids& ids) const;
  void add_numbered(std::string_view noun, std::string_view number, Ids& ids) const;

  Ids whole_words_;  // a part of a longer word counts only if it is one of these
  Ids nouns_;
  std::vector<Ids> all_;
  std::vector<Ids> in_requests_;
  std::vector<bool> is_list_;
  std::map<std::string, std::size_t> uses_;  // by how many calls
  std::size_t calls_with_ids_ = 0;
};

// Equal for ids of one kind: "pi_", "order", "@".
std::string kind_of_id(const std::string& id);

bool have_one_in_common(const Ids& a, const Ids& b);

// The runs of letters, digits and "_@.-", without punctuation at their ends.
std::vector<std::string_view> words_in(std::string_view text);

// In lower case, and without a plural's s or a final "_id".
std::string stem_of(std::string_view noun);

// The text without what differs between any two runs: times and long numbers become "#", and each
// id becomes its kind unless `keeps` returns true for it.
std::string masked(std::string_view text,
                   const std::function<bool(const std::string&)>& keeps = {});

}  // namespace run_diff
