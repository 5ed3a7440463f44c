#include "traces/fuzz/corpus_tables.h"  // a release has installed it under this name
