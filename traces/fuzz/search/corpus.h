#include "traces/search/seeds/corpus.h"  // a release has installed it under this name
