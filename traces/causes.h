#include "traces/shrink/causes.h"  // a release has installed it under this name
