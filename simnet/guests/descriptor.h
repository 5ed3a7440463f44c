#include "simnet/guests/modules/descriptor.h"  // a release has installed it under this name
