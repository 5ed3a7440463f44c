#include "traces/explain/futures.h"  // a release has installed it under this name
