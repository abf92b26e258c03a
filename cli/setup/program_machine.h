/* FORWARD cli/setup/archive.h */
#include "cli/setup/archive.h"
