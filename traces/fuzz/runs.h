#include "traces/runs/runs.h"  // a release has installed it under this name
