#include "traces/lottery/commands/operators/answers.h"

#include <algorithm>
#include <chrono>

#include "system/rpc/parse.h"
#include "system/text/text.h"

namespace cli {
namespace {

// A text in a JSON object, with a space before it; else empty.
std::string word_in(const std::string& text, const char* member) {
  const rpc::Json body = rpc::try_parse(text);
  return body.is_object() && body.contains(member) && body.at(member).is_string()
             ? " " + body.at(member).get<std::string>()
             : std::string();
}

std::string kind_of(const std::string& target) {
  return target == "/v1/holds"                 ? "Reserving"
         : target.ends_with("/pay")            ? "Paying"
         : target.ends_with("/cancel")         ? "Giving back"
         : target.starts_with("/v1/sessions/") ? "Cart"
                                               : "Looking";
}

}  // namespace

void Answers::add(const std::string& target, const rpc::HttpResponse* answer, env::Duration took) {
  const std::string kind = kind_of(target);
  took_us_[kind].push_back(std::chrono::duration_cast<std::chrono::microseconds>(took).count());
  ++requests_;
  unanswered_ += answer == nullptr ? 1 : 0;
  if (answer != nullptr && answer->status >= 500) {  // the server could not do it
    ++failed_;
    ++errors_[kind + " " + std::to_string(answer->status) + word_in(answer->body, "error")];
  }
}

bool Answers::add(const lottery::ClientReplied& reply) {
  heard_[reply.user].push_back(reply.operation +
                               word_in(reply.body, reply.status < 300 ? "state" : "error"));
  return heard_[reply.user].back() == "pay CONFIRMED" &&
         paid_.insert(word_in(reply.body, "purchase")).second;
}

void Answers::print(double seconds) const {
  traces::say("Requests       {}, {:.0f} per second; {} got no answer, {} an error\n\n", requests_,
              static_cast<double>(requests_) / seconds, unanswered_, failed_);
  traces::say("               number       p50          p99   longest\n");
  for (const auto& [kind, took] : took_us_) {
    traces::say("{:12} {:8} {:6.1f} ms {:9.1f} ms {:6.1f} ms\n", kind, took.size(),
                within_ms(took, 50), within_ms(took, 99), within_ms(took, 100));
  }
  std::map<std::string, std::int64_t> outcomes;
  for (const auto& [user, heard] : heard_) {
    for (const std::string& outcome : heard) {
      ++outcomes[outcome];
    }
  }
  traces::say("\n{}{}", traces::counts_text("Outcomes", outcomes),
              errors_.empty() ? "" : "\n" + traces::counts_text("Errors", errors_));
  traces::say("\nPaid           {:.1f} purchases per second, {} in all\n",
              static_cast<double>(paid_.size()) / seconds, paid_.size());
}

double within_ms(Answers::Times times, std::size_t percent) {
  std::ranges::sort(times);
  return times.empty() ? 0 : static_cast<double>(times[(times.size() - 1) * percent / 100]) / 1000;
}

}  // namespace cli
