#include "simnet/guests/modules/stack.h"  // a release has installed it under this name
