/* FORWARD keeper/remote_runner.h */
#include "keeper/remote_runner.h"
