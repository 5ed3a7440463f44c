#include "traces/runs/processes/output.h"  // a release has installed it under this name
