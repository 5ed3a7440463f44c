#include "traces/shrink/driver/experiments.h"  // a release has installed it under this name
