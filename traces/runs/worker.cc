#include "traces/runs/worker.h"

#include "traces/runs/seed_job.h"

namespace fuzz {

void serve(const std::function<Result(const std::string& request)>& run) {
  runs::serve_request([&](const std::string& request) { return to_text(run(request)); });
}

void answer_now(const Result& result) {
  runs::answer_and_exit([&] { return to_text(result); });
}

}  // namespace fuzz
