/* FORWARD cli/upgrade/upgrade_catalog.h */
#include "cli/upgrade/upgrade_catalog.h"
