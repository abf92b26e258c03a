/* FORWARD keeper/replication/syncrep_facts.h */
#include "keeper/replication/syncrep_facts.h"
