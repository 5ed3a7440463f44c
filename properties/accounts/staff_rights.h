// S58: staff see and do what their role allows, no more and no less, and nothing that concerns
// themselves. A withdrawn role counts at once. The log has what they sent under their name, and
// "Done" means that it is there.
//
// Oracle: the forms that clerks have sent, and the roles that the log has given them since each
// form was sent. Blind: the operators' own port; what a page of the back office says.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "properties/evidence/property.h"
#include "system/lottery/protocol/player_events.h"

namespace properties {

class StaffRights final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  struct Form {
    lottery::ClerkAsked asked;
    std::size_t first_role = 0;  // the place in `roles` when it was sent
    bool is_in_log = false;
  };
  struct Staff {
    std::vector<std::string> roles{"none"};  // in the order of the log
    std::vector<Form> forms;

    // Whether a role since the form was sent gives this answer to the question "may they?".
    bool had_role(const Form& form, bool allows) const;
  };

  void on_command(simnet::Time at, const lottery::Command& command, const Reference& reference);
  void on_answer(simnet::Time at, const lottery::ClerkAnswered& answer);

  std::map<std::string, Staff> staff_;
  std::int64_t index_ = 0;  // of the latest entry
};

}  // namespace properties
