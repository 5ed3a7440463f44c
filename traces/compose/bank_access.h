// Lets the services of a project reach its banks with TLS on port 443, and trust their certificate.
// No real file is changed: guests see the authority appended to each bundle of certificates.
#pragma once

#include "traces/compose/project/project.h"
#include "traces/tls/terminator.h"

namespace compose {

class BankAccess {
 public:
  void add(const Service& bank, simnet::HostId host);
  // No effect without a bank. Ownership: this outlives the guest.
  void connect(guests::Program& program) const;

 private:
  std::map<simnet::HostId, tls::Terminator> banks_;
};

}  // namespace compose
