#include "simnet/guests/modules/paths.h"  // a release has installed it under this name
