/* FORWARD cpg/link/link_message.h */
#include "cpg/link/link_message.h"
