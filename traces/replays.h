#include "traces/runs/processes/replays.h"  // a release has installed it under this name
