/* FORWARD keeper/qdevice_state.h */
#include "keeper/qdevice_state.h"
