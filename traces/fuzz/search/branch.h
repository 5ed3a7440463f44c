#include "traces/runs/branch.h"  // a release has installed it under this name
