/* FORWARD cli/admin/fence_devices.h */
#include "cli/admin/fence_devices.h"
