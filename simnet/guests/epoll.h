#include "simnet/guests/modules/epoll.h"  // a release has installed it under this name
