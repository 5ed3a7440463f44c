#include <fstream>

#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "traces/fuzz/reports.h"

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
  if (!files.summary.empty()) {
    std::fflush(nullptr);  // the file may be standard output
    std::ofstream file(files.summary, std::ios::binary | std::ios::app);
    file << summary(overview, context);
    file.close();
    if (!file) {
      throw faults::InputError("--summary: " + files.summary + " cannot be written");
    }
  }
}

}  // namespace fuzz
