/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * properties.h - the name of everything that GaussHA keeps in Pacemaker, beside
 * the resources' parameters (params.c). doc/developers/protocol.md says who
 * writes each, and what its value means.
 *
 * A name with a SUFFIX is RESOURCE-SUFFIX. After a PREFIX follows a value.
 */
#ifndef PROTOCOL_PROPERTIES_H
#define PROTOCOL_PROPERTIES_H

/* The keepers hold all cluster properties that begin with this in memory. */
#define KEEPERS_PREFIX "gaussha-"

/* Cluster properties. */
#define PROPERTY_NAME_CLUSTER      KEEPERS_PREFIX "name"
#define PROPERTY_PREFIX_ACCEPTED   KEEPERS_PREFIX "accepted-"
#define PROPERTY_PREFIX_BACKUP     KEEPERS_PREFIX "backup-"
#define PROPERTY_PREFIX_SET        "gaussha_set-"
#define PROPERTY_PREFIX_UNFINISHED "gaussha_unfinished-"

/* Node attributes. */
#define ATTRIBUTE_NAME_GATEWAY     "gaussha-gateway"
#define ATTRIBUTE_NAME_REJOINED    "gaussha-rejoined"
#define ATTRIBUTE_NAME_RELAY       "gaussha-relay"
#define ATTRIBUTE_NAME_ZONE        "zone"
#define ATTRIBUTE_PREFIX_SCORE     "master-"
#define ATTRIBUTE_SUFFIX_CHANGE    "change-"
#define ATTRIBUTE_SUFFIX_FAILED    "failed"
#define ATTRIBUTE_SUFFIX_KEPT      "kept"
#define ATTRIBUTE_SUFFIX_LAG       "lag"
#define ATTRIBUTE_SUFFIX_LEASE     "lease"
#define ATTRIBUTE_SUFFIX_LSN       "lsn"
#define ATTRIBUTE_SUFFIX_PROMOTION "promotion"
#define ATTRIBUTE_SUFFIX_RECORD    "record"
#define ATTRIBUTE_SUFFIX_STATE     "state"
#define ATTRIBUTE_SUFFIX_SYNC      "sync"
#define ATTRIBUTE_SUFFIX_TERM      "term"

#endif
