/* FORWARD cli/setup/create_observe.h */
#include "cli/setup/create_observe.h"
