/* FORWARD cli/restore/restore_result.h */
#include "cli/restore/restore_result.h"
