/* FORWARD ocf/pacemaker.h */
#include "ocf/pacemaker.h"
