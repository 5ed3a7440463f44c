#include "traces/commands/debug/guest_command.h"

#include <cerrno>

#include "simnet/guests/program.h"
#include "simnet/world.h"
#include "system/text/json_text.h"

namespace commands::debug {
namespace {

constexpr std::chrono::seconds kCommandLimit{60};  // of virtual time, for each input
constexpr std::chrono::milliseconds kQuietBeforeInput{20};
constexpr std::size_t kCommandOutput_bytes = std::size_t{1} << 20;

void hold_messages_to(simnet::World& world, simnet::HostId host) {
  simnet::LinkRule rule{.from = {}, .to = {host}, .clog = true};
  for (const auto& other : world.hosts()) {
    if (other->id() != host) {
      rule.from.insert(other->id());
    }
  }
  const auto id = std::make_shared<std::optional<simnet::Network::RuleId>>(
      world.network().add_rule(std::move(rule)));
  world.network().before_messages([&world, host, id](const simnet::Link& link,
                                                     const simnet::Packet& packet) {
    if (*id && packet.type == simnet::Packet::Type::syn && link.from == host && link.to != host) {
      world.at(world.now(), [&world, rule = **id] { world.network().remove_rule(rule); });
      id->reset();
    }
  });
}

class GuestCommand {
 public:
  GuestCommand(simnet::World& world, simnet::Host& host, guests::Started& guest,
               const std::string& command, bool has_input)
      : world_(world), host_(host), incarnation_(host.incarnation()), is_input_over_(!has_input) {
    hold_messages_to(world, host.id());
    wake_ = guest.attach({"sh", "-c", command},
                         {.read = std::bind_front(&GuestCommand::read, this),
                          .write = std::bind_front(&GuestCommand::write, this)},
                         [this](int code) { code_ = code; });
  }

  void give(const faults::Json& input) {
    is_input_over_ = input.is_null();
    input_ += is_input_over_ ? "" : input.get<std::string>();
    waits_since_.reset();
    wake_();
  }

  CommandResult run(const traces::LiveRun& live) {
    const simnet::Time limit = world_.now() + kCommandLimit;
    std::string error;
    while (!code_ && error.empty()) {
      const simnet::Time next =
          world_.queue().empty() ? simnet::Time::max() : world_.queue().next_time();
      if (!host_.up() || host_.incarnation() != incarnation_) {
        error = "the machine stopped while the command ran; try another moment";
      } else if (waits_since_ && next > *waits_since_ + kQuietBeforeInput) {
        break;
      } else if (output_.size() > kCommandOutput_bytes) {
        error = "the command has printed more than 1 MiB";
      } else if (next > limit) {
        error = "the command has not ended within 60 virtual seconds";
      } else {
        world_.step();
      }
    }
    CommandResult result{.output = {}, .code = code_, .error = error};
    for (std::string_view rest = output_; !rest.empty();) {
      const std::string_view line = rest.substr(0, rest.find('\n'));
      result.output += live.cleaned(line) + "\n";
      rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    }
    output_.clear();
    return result;
  }

 private:
  long read(std::span<char> into) {
    if (input_.empty() && !is_input_over_) {
      waits_since_ = waits_since_.value_or(world_.now());
      return -EAGAIN;
    }
    const std::size_t bytes = input_.copy(into.data(), into.size());
    input_.erase(0, bytes);
    return static_cast<long>(bytes);
  }

  void write(std::string_view text) {
    output_ += text;
    if (waits_since_) {
      waits_since_ = world_.now();
    }
  }

  simnet::World& world_;
  const simnet::Host& host_;
  const std::uint32_t incarnation_;
  std::function<void()> wake_;
  std::string input_;
  bool is_input_over_;
  std::optional<simnet::Time> waits_since_;
  std::string output_;
  std::optional<int> code_;
};

std::string text_of_result(const CommandResult& result) {
  return traces::dumped(faults::Json::array(
      {result.output, result.code ? faults::Json(*result.code) : faults::Json(), result.error}));
}

}  // namespace

std::string answer_of_command(const traces::LiveRun& run, const faults::Json& question) {
  static std::unique_ptr<GuestCommand> command;  // a branch has one, and ends without destructors
  if (question.at(0) == "input") {
    command->give(question.at(2));
    return text_of_result(command->run(run));
  }
  const std::string name = question.at(1);
  simnet::Host& host = *run.world.find(name);
  guests::Started* const guest = run.guest_of ? run.guest_of(name) : nullptr;
  if (guest == nullptr || !host.up() || host.paused()) {
    const std::string why = !run.guest_of   ? " runs no program of the operating system"
                            : host.paused() ? " is paused at the cursor"
                                            : " does not run at the cursor";
    return text_of_result({.output = {}, .code = {}, .error = name + why});
  }
  command = std::make_unique<GuestCommand>(run.world, host, *guest, question.at(2), question.at(3));
  return text_of_result(command->run(run));
}

CommandResult command_result(const std::string& answer) {
  const faults::Json json = faults::Json::parse(answer);
  return {.output = json.at(0),
          .code = json.at(1).is_null() ? std::nullopt : std::optional(json.at(1).get<int>()),
          .error = json.at(2)};
}

}  // namespace commands::debug
