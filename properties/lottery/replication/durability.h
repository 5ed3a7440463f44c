// S53: what a server acknowledges would survive a power loss at that very moment, and so would the
// newer copy when it drops an older one. A missing sync is found without waiting for the power to
// go, and also if its file is needed only after another one was lost.
//
// Oracle: the simulated disk knows what is on its medium. Blind: audits; a disk that has lied;
// whether the bytes are the right ones; files that the rules in durability.cc do not name.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>

#include "properties/lottery/evidence/property.h"
#include "simnet/disk.h"
#include "simnet/host.h"

namespace properties {

class Durability final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

  // The running process is about to cut or remove this file.
  void on_drop(simnet::Time at, std::string_view file, const Outside& outside);

 private:
  struct Claim {
    simnet::Time at;
    const simnet::Host& host;
    const simnet::Disk& disk;
    std::string_view deed;  // such as "reports"
    std::string_view what;  // an event or a file
  };

  void judge(const Claim& claim, std::string_view file, bool is_safe);
  void need_file(const Claim& claim, std::string_view file);
  void need_log(const Claim& claim);
  void need_database(const Claim& claim, const std::string& file);
  void need_archive(const Claim& claim);
  void need_history(const Claim& claim);

  // By host, the incarnation of the replica that has finished its recovery.
  std::map<simnet::HostId, std::uint32_t> recovered_;
};

}  // namespace properties
