#include "simnet/guests/modules/thread.h"  // a release has installed it under this name
