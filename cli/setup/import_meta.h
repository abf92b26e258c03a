/* FORWARD cli/setup/import_mapping.h */
#include "cli/setup/import_mapping.h"
