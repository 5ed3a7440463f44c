// Does for one connection of a client what a person does in a browser: when an HTTP request fails,
// it sends that request again. The client only sees the last answer.
//
// Limits: a request is repeated only if it is complete, has no other one behind it, and nothing of
// a good answer has come. TLS hides it, unless the simulator is the other side (tls_access.h).
#pragma once

#include <functional>
#include <memory>

#include "simnet/calls/call.h"
#include "simnet/guests/repeating_tunnel.h"

namespace compose {

class Repeater final : public guests::RepeatingTunnel {
 public:
  struct Failure {
    std::optional<calls::Request> request;  // null: the connection was refused
    int status = 0;                         // 0: there is no answer
    bool is_silence = false;                // the answer may yet come
    // What this request has had so far.
    int repeats = 0;
    int waits_for_start = 0;
  };
  struct Pause {
    simnet::Duration length;
    bool waits_for_start = false;  // of the server, which does not count as a repeat
  };
  struct Policy {
    // The pause before the next try. Null: the client gets the failure.
    std::function<std::optional<Pause>(const Failure&)> pause_after;
    std::function<void()> on_answer;  // for each that the client gets
  };

  // `inner`: between the guest and this; may be null. `port`: the one that the guest has named.
  Repeater(std::unique_ptr<guests::Tunnel> inner, std::uint16_t port, Policy policy)
      : inner_(std::move(inner)), port_(port), policy_(std::move(policy)) {}

  std::uint16_t peer_port() const override { return inner_ ? inner_->peer_port() : port_; }
  Output from_guest(std::string_view bytes) override;
  std::string from_peer(std::string_view bytes) override;
  std::string peer_ends() override;
  simnet::Duration patience() const override;
  std::optional<Repeat> repeat(Connection connection) override;
  void guest_ends() override { has_guest_ended_ = true; }

 private:
  void note_failure(int status, Connection connection);
  std::string give_answer();

  const std::unique_ptr<guests::Tunnel> inner_;
  const std::uint16_t port_;
  const Policy policy_;
  std::string request_;  // all that was sent since the last answer began
  std::string answer_;   // its first bytes, until they show its status
  int repeats_ = 0;
  int waits_for_start_ = 0;
  int silences_ = 0;
  std::optional<Pause> pause_;  // a repeat is due
  bool is_answered_ = false;
  bool has_guest_ended_ = false;
};

}  // namespace compose
