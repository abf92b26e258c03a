/* FORWARD qdevice/setting.h */
#include "qdevice/setting.h"
