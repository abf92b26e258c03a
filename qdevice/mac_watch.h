/* FORWARD qdevice/peer_liveness.h */
#include "qdevice/peer_liveness.h"
