/* FORWARD cpg/link/link_text.h */
#include "cpg/link/link_text.h"
