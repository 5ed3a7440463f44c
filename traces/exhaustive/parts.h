#include "properties/model/parts.h"  // a release has installed it under this name
