/* FORWARD keeper/pacemaker/node_attributes.h */
#include "keeper/pacemaker/node_attributes.h"
