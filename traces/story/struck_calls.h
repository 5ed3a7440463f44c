// The calls that faults with `at_call` have struck, in a story that has its calls.
#pragma once

#include "simnet/calls/call.h"
#include "traces/story/story.h"

namespace story {

// Null: the span is no such fault.
const calls::Call* call_struck_by(const Story& story, const Span& fault);

// The wire shows a message as arrived that a fault has then lost or held. This sets what its
// receiver has seen.
void mark_struck_messages(Story& story);

}  // namespace story
