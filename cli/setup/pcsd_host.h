/* FORWARD cli/setup/pcsd.h */
#include "cli/setup/pcsd.h"
