#include "simnet/guests/modules/buffers.h"  // a release has installed it under this name
