/* FORWARD keeper/pacemaker/pacemaker_messages.h */
#include "keeper/pacemaker/pacemaker_messages.h"
