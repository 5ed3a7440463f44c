#include "traces/runs/processes/hang_watch.h"  // a release has installed it under this name
