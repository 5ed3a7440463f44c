#include "simnet/guests/modules/datagram.h"  // a release has installed it under this name
