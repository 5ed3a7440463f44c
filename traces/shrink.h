#include "traces/shrink/shrink.h"  // a release has installed it under this name
