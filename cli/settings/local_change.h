/* FORWARD cli/settings/settings_part.h */
#include "cli/settings/settings_part.h"
