#include "traces/search/faults/moments.h"  // a release has installed it under this name
