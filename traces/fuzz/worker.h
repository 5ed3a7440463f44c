#include "traces/runs/worker.h"  // a release has installed it under this name
