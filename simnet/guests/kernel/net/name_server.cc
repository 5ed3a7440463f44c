#include "simnet/guests/kernel/net/name_server.h"

#include "simnet/world.h"

namespace guests::kernel {
namespace {

using namespace std::string_view_literals;

constexpr std::size_t kDnsHeader = 12;
constexpr std::string_view kInternetAddress = "\0\1\0\1"sv;  // type and class
constexpr char kServerFailure = 2;
constexpr char kNoSuchName = 3;

// `message` ends with its question.
std::string with_answer(std::string message, const simnet::Names::Answer& found) {
  const bool wanted = message.ends_with(kInternetAddress);
  message.replace(2, kDnsHeader - 2, "\x81\x80\0\1\0\0\0\0\0\0"sv);  // a response to one question
  if (found.error) {
    message[3] |=
        found.error == boost::asio::error::host_not_found_try_again ? kServerFailure : kNoSuchName;
  }
  for (const auto& address : found.addresses) {
    if (wanted && address.is_v4()) {
      const auto bytes = address.to_v4().to_bytes();
      // The name of the question, no time to live, four bytes.
      message.append("\xc0\x0c")
          .append(kInternetAddress)
          .append("\0\0\0\0\0\4"sv)
          .append(bytes.begin(), bytes.end());
      ++message[7];
    }
  }
  return message;
}

}  // namespace

void ask_name_server(Kernel& kernel, std::string query,
                     std::function<void(const std::string&)> answer) {
  const Machine& machine = kernel.machine;
  std::string name;
  std::size_t at = kDnsHeader;
  for (std::size_t length = 0; at < query.size() && (length = query[at++] & 0xff) != 0;
       at += length) {
    name += (name.empty() ? "" : ".") + query.substr(at, length);
  }
  if (at + kInternetAddress.size() > query.size()) {
    return;
  }
  query.resize(at + kInternetAddress.size());
  simnet::World& world = machine.host().world();
  if (world.find(name) == nullptr) {  // some resolvers mix the cases
    std::ranges::transform(name, name.begin(),
                           [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; });
  }
  const simnet::HostId asking = machine.host().id();
  machine.at(machine.now() + world.names().latency(asking, name),
             [=, &kernel, &world, answer = std::move(answer)] {
               const simnet::Names::Answer found = world.names().look_up(asking, name);
               if (found.error == boost::asio::error::host_not_found) {
                 kernel.note_unknown_host(name);
               }
               answer(with_answer(query, found));
             });
}

}  // namespace guests::kernel
