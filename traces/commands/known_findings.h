#include "traces/search/stored/known_findings.h"  // a release has installed it under this name
