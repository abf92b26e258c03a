/* FORWARD cli/setup/prepare_observe.h */
#include "cli/setup/prepare_observe.h"
