#include "traces/search/faults/disturbed.h"  // a release has installed it under this name
