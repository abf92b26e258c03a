/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * request_region.h - the actions of REQUEST_REGION. With request->flag, a
 * takeover or a return is only checked.
 */
#ifndef KEEPER_API_REQUEST_REGION_H
#define KEEPER_API_REQUEST_REGION_H

enum request_region {
	/* For the agent: around, and the source of a build as the sentence. */
	REQUEST_REGION_PLACE,
	REQUEST_REGION_SWITCH,
	REQUEST_REGION_TAKEOVER,
	REQUEST_REGION_FOLLOW,
};

#endif
