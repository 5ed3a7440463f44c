#include "traces/runs/ending.h"  // a release has installed it under this name
