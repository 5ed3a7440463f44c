// S48: nobody reserves, pays or is paid out against a limit or break that he has set, or against
// what staff have decided. A cut holds from its entry on, also for tickets that are reserved
// already; a rise holds a day later.
//
// Oracle: the reference, which keeps its own count of what each user has paid and won.
#include <algorithm>
#include <map>

#include "properties/lottery/evidence/property.h"
#include "properties/lottery/reference/replies.h"

namespace properties {
namespace {

// Null: the word has nothing to do with conduct.
const char* hindrance_in(const std::string& word) {
  static const std::map<std::string, const char*> all{
      {"stopped", "sales are stopped"},
      {"restored", "a restore is not confirmed"},
      {"barred", "staff have blocked them"},
      {"on_a_break", "they are taking a break"},
      {"unverified", "nobody has checked their age"},
      {"over_limit", "that goes beyond their limit"}};
  const auto found = all.find(word);
  return found == all.end() ? nullptr : found->second;
}

std::string deed_in(const lottery::Command& command) {
  return std::visit(
      [](const auto& known) -> std::string {
        if constexpr (requires { known.user; }) {
          return known.user + " may " + std::string(known.kType);
        }
        return {};
      },
      command);
}

}  // namespace

class WithinLimits final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    for (const Folded& folded : evidence.reference.folded()) {
      for (std::size_t i = 0; i < folded.replies.size(); ++i) {
        const lottery::Reply& due = folded.replies[i];
        const char* const why = due.status == 409 ? hindrance_in(error_word(due.body)) : nullptr;
        if (why == nullptr) {
          continue;
        }
        const std::vector<lottery::CommandReply> told = replies_told(folded, event);
        expect(i >= told.size() || told[i].status >= 400, at,
               [&] { return deed_in(folded.entry.commands[i]) + ", although " + why; });
      }
    }
  }
};

template Checker make_property<WithinLimits>(const SharedEvidence&);

}  // namespace properties
