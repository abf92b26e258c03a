/* FORWARD gauss/sessions/replay_readers.h */
#include "gauss/sessions/replay_readers.h"
