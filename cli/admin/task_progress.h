/* FORWARD cli/admin/follow_task.h */
#include "cli/admin/follow_task.h"
