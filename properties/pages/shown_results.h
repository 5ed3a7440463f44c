// S16: a result or a message on a page is the one that the ledger announced under this number, and
// no result is shown before it is published. S17: the messages of a topic are shown one after the
// other, none twice and none left out, unless the page is told to begin anew, which never takes it
// back. S18: nobody sees what belongs to somebody else.
//
// Oracle: what the phones show, the announcements of the reference, and what browsers receive.
//
// S16: Oracle: for each announcement the reference keeps what everybody may know by then.
// S18: Oracle: the owner that a reply or message names. Blind: replies that name none.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "properties/evidence/property.h"
#include "system/lottery/protocol/page_events.h"

namespace properties {

class ShownResults final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  void judge_message(simnet::Time at, const lottery::PageShowed& showed,
                     const ReferenceOutbox& outbox);
};

class InOrder final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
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

}  // namespace properties
