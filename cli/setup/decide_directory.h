/* FORWARD cli/setup/decide_create.h */
#include "cli/setup/decide_create.h"
