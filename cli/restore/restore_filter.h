/* FORWARD cli/restore/restore_recovery.h */
#include "cli/restore/restore_recovery.h"
