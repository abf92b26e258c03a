/* FORWARD ocf/metadata.h */
#include "ocf/metadata.h"
