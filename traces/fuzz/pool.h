#include "traces/runs/pool.h"  // a release has installed it under this name
