/* FORWARD cli/setup/await_database.h */
#include "cli/setup/await_database.h"
