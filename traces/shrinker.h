#include "traces/shrink/shrinker.h"  // a release has installed it under this name
