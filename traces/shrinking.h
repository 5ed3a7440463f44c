#include "traces/shrink/shrinking.h"  // a release has installed it under this name
