#include "traces/runs/processes/heap.h"  // a release has installed it under this name
