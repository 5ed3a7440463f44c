// S16: a result or a message on a page is the one that the ledger announced under this number, and
// no result is shown before it is published. S17: the messages of a topic are shown one after the
// other, none twice and none left out, unless the page is told to begin anew, which never takes it
// back. S18: nobody sees what belongs to somebody else.
//
// Oracle: what the phones show, the announcements of the reference, and what browsers receive.
//
// S16: Oracle: for each announcement the reference keeps what everybody may know by then.
// S18: Oracle: the owner that a reply or message names. Blind: replies that name none.
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/page_events.h"

namespace properties {

class ShownResults final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  void judge_message(simnet::Time at, const lottery::PageShowed& showed,
                     const ReferenceOutbox& outbox);
};

class InOrder final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  struct Position {
    std::string epoch;
    std::int64_t offset = 0;
  };
  std::map<std::string, std::map<std::string, Position>> shown_;  // by user and topic
};

class OwnDataOnly final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  void judge(simnet::Time at, std::string_view user, std::string_view body);
};

void ShownResults::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  const auto* showed = event.as<lottery::PageShowed>();
  if (showed != nullptr && showed->topic.starts_with("user:")) {
    judge_message(at, *showed, evidence.reference.state().outbox());
  }
  if (showed == nullptr || !showed->topic.starts_with("draw:")) {
    return;
  }
  const std::string_view id = std::string_view(showed->topic).substr(5);
  const Draw* draw = evidence.reference.state().draw(id);
  const auto told = draw == nullptr ? 0 : static_cast<std::int64_t>(draw->announced.size());
  const bool known = showed->offset >= 0 && showed->offset <= told;
  const std::string right = known && showed->offset > 0
                                ? draw->announced[static_cast<std::size_t>(showed->offset - 1)]
                                : std::string();
  expect(known && showed->body == right, at, [&] {
    const std::string what = showed->body.empty() ? "nothing" : showed->body;
    return showed->user + "'s page shows " + what + " as announcement " +
           std::to_string(showed->offset) + " of " + std::string(id) + ", where the ledger " +
           (known ? "says " + (right.empty() ? "nothing yet" : right)
                  : "has made only " + std::to_string(told));
  });
}

void ShownResults::judge_message(simnet::Time at, const lottery::PageShowed& showed,
                                 const ReferenceOutbox& outbox) {
  const TableRow* row = outbox.row_of(showed.topic, showed.offset);
  const bool is_right = showed.anew == 0
                            ? row != nullptr && row->back() == showed.body
                            : showed.offset <= outbox.last_of(showed.topic) &&
                                  showed.body.find("\"balance\":") != std::string::npos;
  expect(is_right, at, [&] {
    return showed.user + "'s page shows " + showed.body + " as " +
           (showed.anew == 0 ? "" : "their account after ") + "message " +
           std::to_string(showed.offset) + " to them, where the ledger says " +
           (row == nullptr ? "nothing" : row->back());
  });
}

void InOrder::on_event(simnet::Time at, const env::EventRef& event, const Evidence&) {
  if (const auto* opened = event.as<lottery::PageOpened>()) {
    shown_[opened->user].clear();
  }
  const auto* showed = event.as<lottery::PageShowed>();
  if (showed == nullptr) {
    return;
  }
  Position& last = shown_[showed->user][showed->topic];
  const bool follows = showed->epoch == last.epoch && showed->offset == last.offset + 1;
  const bool goes_on = showed->epoch != last.epoch || showed->offset >= last.offset;
  expect(follows || (showed->anew == 1 && goes_on), at, [&] {
    return showed->user + "'s page shows message " + std::to_string(showed->offset) + " of " +
           showed->topic + " " +
           (last.epoch.empty() ? "before it was told where to begin"
                               : "after message " + std::to_string(last.offset) +
                                     (last.epoch == showed->epoch ? "" : " of another history"));
  });
  last = {showed->epoch, showed->offset};
}

void OwnDataOnly::on_event(simnet::Time at, const env::EventRef& event, const Evidence&) {
  if (const auto* replied = event.as<lottery::ClientReplied>()) {
    judge(at, replied->user, replied->body);
  } else if (const auto* saw = event.as<lottery::ClientSaw>()) {
    judge(at, saw->user, saw->body);
  } else if (const auto* showed = event.as<lottery::PageShowed>()) {
    constexpr std::string_view kUser = "user:";
    const std::string_view topic = showed->topic;
    expect(!topic.starts_with(kUser) || topic.substr(kUser.size()) == showed->user, at, [&] {
      return showed->user + "'s page shows a message to " + std::string(topic.substr(kUser.size()));
    });
    judge(at, showed->user, showed->body);
  }
}

// The views of what belongs to a user name him, except PrizeView, which comes only by his topic.
void OwnDataOnly::judge(simnet::Time at, std::string_view user, std::string_view body) {
  constexpr std::string_view kMember = "\"user\":\"";
  const std::size_t begin = body.find(kMember);
  if (begin == std::string_view::npos) {
    return;
  }
  const std::string_view rest = body.substr(begin + kMember.size());
  const std::string_view owner = rest.substr(0, rest.find('"'));
  expect(owner == user, at, "{} was shown what belongs to {}: {}", user, owner, body);
}

template Checker make_property<ShownResults>(const SharedEvidence&);
template Checker make_property<InOrder>(const SharedEvidence&);
template Checker make_property<OwnDataOnly>(const SharedEvidence&);

}  // namespace properties
