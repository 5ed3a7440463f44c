#include "traces/fuzz/reports.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace fuzz {

void write_reports(const Overview& overview, const ReportContext& context,
                   const ReportFiles& files) {
  if (!files.junit.empty()) {
    traces::save_text(junit(overview, context), files.junit, true, "--junit");
  }
  if (!files.sarif.empty()) {
    traces::save_text(traces::indented(sarif(overview, context)), files.sarif, true, "--sarif");
  }
  if (files.annotations != nullptr) {
    std::fputs(annotations(overview, context).c_str(), files.annotations);
  }
}

}  // namespace fuzz
