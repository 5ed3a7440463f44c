#include "simnet/guests/modules/process.h"  // a release has installed it under this name
