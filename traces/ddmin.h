#include "traces/shrink/ddmin.h"  // a release has installed it under this name
