#include "simnet/guests/modules/channels.h"  // a release has installed it under this name
