#include "traces/search/seeds/guide.h"  // a release has installed it under this name
