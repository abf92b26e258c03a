/* FORWARD ocf/agent.h */
#include "ocf/agent.h"
