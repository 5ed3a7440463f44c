#include "traces/runs/forks.h"  // a release has installed it under this name
