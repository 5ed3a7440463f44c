#include "traces/runs/processes/channel.h"  // a release has installed it under this name
