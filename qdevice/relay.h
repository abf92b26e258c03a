/* FORWARD qdevice/ether.h */
#include "qdevice/ether.h"
