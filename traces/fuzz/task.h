#include "traces/runs/task.h"  // a release has installed it under this name
