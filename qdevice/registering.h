/* FORWARD qdevice/device_worker.h */
#include "qdevice/device_worker.h"
