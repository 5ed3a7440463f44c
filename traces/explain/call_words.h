// Calls in few words, for a row of a timeline.
#pragma once

#include "traces/explain/run.h"

namespace run_diff {

// Of a body with many fields they keep those that say what it is, and those with one of `ids`.
// Of a long id they keep the beginning.
std::string brief_request(const Run& run, std::size_t call, const Ids& ids);
// The same without a body.
std::string brief_route(const Run& run, std::size_t call);
// `other`: the same call in another run, whose differing fields come first. May be null.
std::string brief_answer(const Run& run, std::size_t call, const story::CallRow* other = nullptr);

// With all that is known of the bodies.
std::string whole_request(const Run& run, std::size_t call);
std::string whole_answer(const story::CallRow& call);

// What has gone wrong on the way, such as "the answer is lost". Empty: nothing.
std::string fate_of(const story::CallRow& call);

// "shop-1 → db"
std::string ends_of(const Run& run, std::size_t call);

}  // namespace run_diff
