#include "properties/model/graph.h"  // a release has installed it under this name
