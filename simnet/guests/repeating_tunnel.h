// A tunnel that may send a failed request again on a new connection. The guest sees one connection,
// on which the answer comes late.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "simnet/guests/program.h"

namespace guests {

class RepeatingTunnel : public Tunnel {
 public:
  enum class Connection : std::uint8_t {
    open,
    refused,  // it has failed before it was made
    ended,
    silent  // nothing has been sent or received for patience()
  };
  struct Repeat {
    simnet::Duration pause;
    std::string to_peer;
  };

  virtual simnet::Duration patience() const = 0;
  // Asked after each change, when it has got all that has arrived. Null: the connection stays as it
  // is. Otherwise it is closed, and the next one is made after the pause.
  virtual std::optional<Repeat> repeat(Connection connection) = 0;
  // The guest has shut its socket down, so no further connection can be made.
  virtual void guest_ends() = 0;
};

}  // namespace guests
