/* FORWARD keeper/pacemaker/start_retry.h */
#include "keeper/pacemaker/start_retry.h"
