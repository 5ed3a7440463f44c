#include "traces/runs/processes/crash_report.h"  // a release has installed it under this name
