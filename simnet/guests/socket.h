#include "simnet/guests/modules/socket.h"  // a release has installed it under this name
