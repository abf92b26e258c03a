/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * requests.h - the table of all requests to the keeper, and their encoding.
 * Pure.
 *
 * A request travels between programs on one node, which are of two releases
 * while the package is upgraded. So an argument keeps its place in the frame.
 * A new argument gets a new tag, and zero must mean that it is not given.
 */
#ifndef PROTOCOL_REQUESTS_H
#define PROTOCOL_REQUESTS_H

#include "protocol/request.h"

#define REQUEST_ARGUMENTS_MAX 6

struct request_frame {
	_Alignas(8) uint32_t version;
	uint32_t kind;
	char database[REQUEST_NAME_MAX];
	struct request_registration registration;
	unsigned char arguments[532];
	/* A list of values, each behind its tag and its size. A keeper skips
	 * the tags that it does not know. */
	unsigned char extension[1024];
};

enum argument_type {
	ARGUMENT_VALUE, /* a number or a struct, as it lies in memory */
	ARGUMENT_FLAG,  /* bool */
	ARGUMENT_TEXT,  /* const char * */
	ARGUMENT_CHARS, /* an array of char, sent without its NUL */
	ARGUMENT_PAIR,  /* two uint32_t in a row, sent as a text */
};

struct request_argument {
	const char *name; /* NULL ends the list */
	enum argument_type type;
	uint16_t offset, size; /* in struct request */
	uint16_t at, room;     /* in the frame, unless there is a tag */
	uint16_t tag;          /* in the frame's extension; 0: none */
};

/*
 * Root may send every request. Members of the Unix group haclient may send only
 * those that read, or that do what Pacemaker's own tools allow them too.
 */
enum request_permission { REQUEST_ROOT_ONLY, REQUEST_MEMBERS_TOO };

struct request_description {
	const char *name;
	enum request_permission permission;
	const char *purpose;
	const char *answer; /* NULL: DONE, or REFUSED with the reason */
	struct request_argument arguments[REQUEST_ARGUMENTS_MAX + 1];
};

/* Returns NULL if there is no such kind. The kinds count from 1. */
const struct request_description *request_describe(uint32_t kind);

/* Returns how many bytes of the frame must be sent, or 0 if a text is too long:
 * a truncated name could be that of another object. */
size_t request_put(const struct request *request,
    struct request_frame *ret_frame, struct why *why);

/*
 * Decodes a frame of which `size` bytes have arrived; the rest is zero. The
 * request points into the frame, whose texts are terminated here. Returns false
 * if the frame is invalid or of another version.
 */
bool request_get(
    struct request_frame *frame, size_t size, struct request *ret_request);

#endif
