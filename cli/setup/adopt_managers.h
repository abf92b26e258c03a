/* FORWARD cli/setup/adopt_observe.h */
#include "cli/setup/adopt_observe.h"
