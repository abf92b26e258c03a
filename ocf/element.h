/* FORWARD ocf/pacemaker_xml.h */
#include "ocf/pacemaker_xml.h"
