/* FORWARD keeper/history/metadatabase_export.h */
#include "keeper/history/metadatabase_export.h"
