/* FORWARD cli/admin/switch_over.h */
#include "cli/admin/switch_over.h"
