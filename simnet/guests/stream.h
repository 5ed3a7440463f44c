#include "simnet/guests/modules/stream.h"  // a release has installed it under this name
