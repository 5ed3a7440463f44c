#include "traces/terminal/printed.h"

#include <cerrno>
#include <cstdio>
#include <cstring>

#include "properties/engine/runs/exit_code.h"
#include "system/text/text.h"

namespace terminal {

int printed(int code, const std::string& program) {
  const bool failed_before = std::ferror(stdout) != 0;
  errno = 0;
  if (std::fflush(stdout) == 0 && !failed_before) {
    return code;
  }
  traces::say(stderr, "{}: standard output could not be written completely{}{}\n", program,
              errno == 0 ? "" : ": ", errno == 0 ? "" : std::strerror(errno));
  return code == kHolds ? static_cast<int>(kUsage) : code;
}

}  // namespace terminal
