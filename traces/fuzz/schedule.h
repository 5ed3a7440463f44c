#include "traces/search/seeds/schedule.h"  // a release has installed it under this name
