#include "simnet/guests/modules/calls.h"  // a release has installed it under this name
