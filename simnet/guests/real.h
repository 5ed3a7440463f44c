#include "simnet/guests/modules/real.h"  // a release has installed it under this name
