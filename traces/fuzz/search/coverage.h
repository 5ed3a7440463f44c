#include "traces/runs/coverage.h"  // a release has installed it under this name
