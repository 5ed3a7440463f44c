#include "traces/runs/rerun.h"  // a release has installed it under this name
