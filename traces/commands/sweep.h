#include "traces/search/seeds/sweep.h"  // a release has installed it under this name
