/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * nlmsg.h - sends netlink requests and receives the answers, with deadlines.
 *
 * Independent of the netlink protocol. All lengths in messages are checked
 * against the received size, and headers are copied, not cast.
 */
#ifndef LIB_NLMSG_H
#define LIB_NLMSG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "lib/moment.h"

struct why;

#define NLMSG_REQUEST_MAX 512
/* The size of the receive buffer. The kernel never sends a larger datagram. */
#define NLMSG_BUFFER_MAX 32768

/* A message or an attribute in a receive buffer. */
struct nlmsg {
	uint16_t type;
	uint16_t flags;
	uint32_t seq;
	const void *body;
	size_t size; /* of the body */
};

struct nlmsg_attr {
	uint16_t type; /* without the nested and byte order bits */
	const void *data;
	size_t size;
};

/* The unread part of a buffer. */
struct nlmsg_cursor {
	const uint8_t *at;
	size_t left;
};

/* Returns the next message or attribute, or false at the end and for invalid
 * data. */
bool nlmsg_next(struct nlmsg_cursor *cursor, struct nlmsg *ret_msg);
bool nlmsg_next_attr(struct nlmsg_cursor *cursor, struct nlmsg_attr *ret_attr);

/*
 * Copies the fixed header before the attributes and moves the cursor behind it.
 */
bool nlmsg_head(struct nlmsg_cursor *cursor, void *ret_head, size_t size);

/* Returns false if the attribute does not have 4 bytes. */
bool nlmsg_u32(const struct nlmsg_attr *attr, uint32_t *ret_value);

/* Returns false if the string does not fit. */
bool nlmsg_string(const struct nlmsg_attr *attr, char *ret_text, size_t size);

struct nlmsg_request {
	uint8_t bytes[NLMSG_REQUEST_MAX] __attribute__((aligned(4)));
	size_t size;
};

/* Starts a request. NLM_F_REQUEST is added to flags. */
void nlmsg_begin(struct nlmsg_request *request, uint16_t type, uint16_t flags,
    const void *head, size_t head_size);

/* Adds an attribute. All sizes are known to fit, so an overflow is a
 * programming error and aborts. */
void nlmsg_add(struct nlmsg_request *request, uint16_t type, const void *data,
    size_t size);

struct nlmsg_socket {
	int fd; /* -1: not open */
	uint32_t seq;
	struct moment deadline; /* for each exchange */
	uint8_t buffer[NLMSG_BUFFER_MAX];
};

/*
 * Opens a netlink socket for a protocol such as NETLINK_ROUTE. `groups` selects
 * the multicast groups whose events it receives; 0 selects none.
 */
bool nlmsg_open(struct nlmsg_socket *socket, int protocol, uint32_t groups,
    struct moment deadline, struct why *why);
void nlmsg_close(struct nlmsg_socket *socket);

/*
 * Sends the request and calls each(), which may be NULL, for every message of
 * the answer. Returns 0, the kernel's -errno, -ETIMEDOUT at the deadline,
 * -EAGAIN if the list changed and must be requested again, or -EPROTO for an
 * invalid answer.
 */
int nlmsg_exchange(struct nlmsg_socket *socket, struct nlmsg_request *request,
    void (*each)(const struct nlmsg *msg, void *context), void *context);

/* Discards all pending events. */
void nlmsg_drain(struct nlmsg_socket *socket);

#endif
