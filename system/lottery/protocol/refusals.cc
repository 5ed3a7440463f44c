#include "system/lottery/protocol/refusals.h"

#include <utility>

namespace lottery {
namespace {

ErrorView view_of(Refusal refusal, const RefusalWords& words) {
  return {boost::describe::enum_to_string(refusal, ""), std::string(words.detail)};
}

}  // namespace

Reply refuse(Refusal refusal) {
  const RefusalWords words = words_of(refusal);
  return reply_with(words.status, view_of(refusal, words));
}

Reply refuse_with_json(Refusal refusal, rpc::Json current) {
  const RefusalWords words = words_of(refusal);
  rpc::Json json = rpc::to_json(view_of(refusal, words));
  json["current"] = std::move(current);
  return Reply{words.status, json.dump(-1, ' ', false, rpc::Json::error_handler_t::replace)};
}

Reply reply_count(const char* name, std::int64_t count) {
  rpc::Json json = rpc::Json::object();
  json[name] = count;
  return Reply{200, json.dump()};
}

}  // namespace lottery
