#include "simnet/guests/modules/file.h"  // a release has installed it under this name
