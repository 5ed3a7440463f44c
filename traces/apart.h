#include "traces/runs/processes/apart.h"  // a release has installed it under this name
