#include "traces/runs/processes/paused_run.h"  // a release has installed it under this name
