/* FORWARD qdevice/quorumd.h */
#include "qdevice/quorumd.h"
