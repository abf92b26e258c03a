/* FORWARD cli/setup/decide_prepare.h */
#include "cli/setup/decide_prepare.h"
