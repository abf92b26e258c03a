/* FORWARD cli/settings/change.h */
#include "cli/settings/change.h"
