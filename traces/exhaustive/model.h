#include "properties/model/model.h"  // a release has installed it under this name
